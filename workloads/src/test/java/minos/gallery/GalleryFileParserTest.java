package minos.gallery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import minos.yaml.MalformedYamlException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A file gallery.yaml")
@DisplayNameGeneration(ReplaceUnderscores.class)
class GalleryFileParserTest {
  private static final String TEXT =
      """
      description: kv.yaml
      promise: linearizability
      versions:
        1.0: {maven: "org.kv:kv:1.0"}
        1.1: {npm: kv@1.1.0}
      bugs:
        - version: 1.0
          violation: reads return old values
          shows: [stale read]
          report: https://example.org/1
          run: {nodes: 3, faults: [kill, pause]}
          attempts: 3
          clean: {version: 1.1, run: {nodes: 5}}
      """;

  @TempDir private Path folder;

  @BeforeEach
  void write_the_description() throws IOException {
    Files.writeString(folder.resolve("kv.yaml"), "command: kv");
  }

  @Test
  void has_versions_and_a_bug_with_the_run_that_finds_it() throws MalformedYamlException {
    GalleryStore store = GalleryFileParser.read("gallery.yaml", TEXT, folder);

    GalleryBug bug = store.bugs().getFirst();
    assertEquals(Map.of("nodes", "3", "faults", "kill,pause"), bug.options());
    assertEquals(3, bug.attempts());
    assertEquals("1.1", bug.controlRun().version());
    assertEquals(Map.of("nodes", "5", "faults", "kill,pause"), bug.controlRun().options());
    assertEquals("1.1", store.versions().getLast().name());
  }

  @Test
  void may_have_a_variant_with_the_packages_of_the_version() throws MalformedYamlException {
    String text = TEXT.replace("1.1: {npm: kv@1.1.0}", "1.0-sync: {description: kv.yaml}");
    GalleryStore store =
        GalleryFileParser.read(
            "gallery.yaml", text.replace("version: 1.1", "version: 1.0-sync"), folder);

    assertEquals(store.version("1.0").packages(), store.version("1.0-sync").packages());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "description: kv.yaml | description: no.yaml | 1: 'description' is 'no.yaml', which is not"
            + " in the same folder",
        "promise: | promised: | 2: unknown key 'promised'; did you mean 'promise'? (known:"
            + " description, promise, min-nodes, needs-containers, versions, bugs)",
        "org.kv:kv:1.0 | org.kv:kv | 4: 'maven' has 'org.kv:kv'; expected an exact version:"
            + " group:name:1.0",
        "npm: kv@1.1.0 | npm: kv@latest | 5: 'npm' has 'kv@latest'; expected an exact version:"
            + " name@1.0.0",
        "npm: kv@1.1.0 | conda: kv=1.* | 5: 'conda' has 'kv=1.*'; expected an exact version:"
            + " name=1.0.0",
        "npm: kv@1.1.0 | debian: kv | 5: 'debian' needs 'release', the Debian release that has it,"
            + " such as bookworm",
        "- version: 1.0 | - version: 0.9 | 7: 'version' is an unknown version '0.9' (known: 1.0,"
            + " 1.1)",
        "attempts: 3 | attempts: 0 | 12: 'attempts' is '0'; expected a number from 1 to 99",
      })
  void with_a_mistake_is_refused_with_its_line(String right, String wrong, String message) {
    MalformedYamlException e =
        assertThrows(
            MalformedYamlException.class,
            () -> GalleryFileParser.read("gallery.yaml", TEXT.replace(right, wrong), folder));

    assertEquals("gallery.yaml:" + message, e.getMessage());
  }
}
