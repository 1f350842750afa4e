package minos.docker.image;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The last words of a failed build")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BuildOutputTest {
  private static final String REMOVED = "Removing intermediate container 7caf9610809b\n";

  @Test
  void are_the_last_complaints_of_its_last_step() {
    assertEquals(
        "E: Unable to locate package redis-sever; E: Unable to locate package ectd",
        lastOutput(
            "Step 2/3 : RUN make",
            "\u001b[91mwarning: old\n\u001b[0m",
            "Step 3/3 : RUN apt-get install redis-sever ectd",
            "\n",
            " ---> Running in 7caf9610809b\n",
            "Building dependency tree...",
            "\u001b[91mW: no stable interface\n\u001b[0m",
            "\u001b[91mE: Unable to locate package redis-sever\nE: Unable to\u001b[0m",
            "\u001b[91m locate package ectd\n\u001b[0m",
            REMOVED));
  }

  @Test
  void are_its_last_line_where_it_did_not_complain() {
    assertEquals("no luck", lastOutput("Step 1/1 : RUN false", "so\nno ", "luck\n", REMOVED));
  }

  @Test
  void are_none_where_no_command_ran() {
    assertEquals("", lastOutput("Step 1/2 : FROM a", "\n", " ---> f7156b62883a\n"));
  }

  private static String lastOutput(String... pieces) {
    BuildOutput output = new BuildOutput();
    List.of(pieces).forEach(output::add);
    return output.lastOutput();
  }
}
