package minos.whole;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import minos.DocPage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NeedsEngine
@Tag("long")
@Tag("alone")
@DisplayName("What users are told to type, in containers")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("nightly")
class PagesInContainersTest {

  @Test
  void work(@TempDir Path results) throws Exception {
    List<DocPage.Example> examples =
        DocPage.all().stream()
            .flatMap(page -> page.examples().stream())
            .filter(DocPage.Example::needsEngine)
            .toList();

    for (DocPage.Example example : examples) {
      String quick = example.command().replaceFirst("--time \\d+s", "--time 7s");
      String[] words = quick.substring("./minos ".length()).split(" +");
      MinosProcess.Ended run = MinosProcess.complete(List.of(), results, Map.of(), words);
      assertEquals(0, run.exit(), run.said());
    }
    assertTrue(examples.size() >= 3, examples::toString);
  }
}
