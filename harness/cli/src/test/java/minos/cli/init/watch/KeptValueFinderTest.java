package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minos.secret.Masker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeptValueFinderTest {
  private static final List<WatchedServer> SERVERS =
      List.of(
          new WatchedServer(
              List.of(),
              List.of("kv", "--name=cluster-77a"),
              Path.of(""),
              List.of(7000),
              Optional.empty()));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"auth": {"keys": ["x", "hvs.9aZ+k/w="]}}        | auth-keys-1 | /auth/keys/1
          Key 1: other-5key~Root Token:    hvs.9aZ+k/w=~Bye | root-token  | Root Token: {value}
          hvs.9aZ+k/w=@127.0.0.1:7001                      | value       | {value}@
          """)
  void finds_where_a_step_has_printed_what_a_later_one_uses(
      String output, String name, String locator) {
    KeptValueFinder values = finder("ctl 7000 init", output.replace('~', '\n'));

    assertEquals("ctl login {kept." + name + "}", values.replaceIn("ctl login hvs.9aZ+k/w="));
    assertEquals(Map.of(name, locator), values.keptBy(0));
    assertEquals("***", Masker.mask("hvs.9aZ+k/w="));
  }

  @Test
  void leaves_what_the_store_only_repeats() {
    KeptValueFinder values =
        finder("ctl 7000 create bucket-42b", "bucket: bucket-42b\nin: cluster-77a");

    assertEquals("ctl bucket-42b cluster-77a", values.replaceIn("ctl bucket-42b cluster-77a"));
  }

  private static KeptValueFinder finder(String command, String output) {
    return new KeptValueFinder(
        List.of(WatchedStep.of(command, output, SERVERS).orElseThrow()), SERVERS);
  }
}
