package minos;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a page for users tells its reader to type, and what it says will come of it.
 *
 * @param file the page
 * @param examples in the order of the page
 */
public record DocPage(Path file, List<Example> examples) {
  private static final Path README = Path.of("..", "README.md");
  private static final Path DOCS = Path.of("..", "docs");

  /**
   * A command.
   *
   * @param command without prompt and comment
   * @param shown lines of its output; {@code ...} stands for lines left out
   */
  public record Example(String command, List<String> shown) {
    public boolean needsEngine() {
      return command.contains("--in docker");
    }
  }

  public static DocPage readme() throws IOException {
    return read(README);
  }

  /** The README and all under docs/ that show a command. */
  public static List<DocPage> all() throws IOException {
    List<DocPage> pages = new ArrayList<>();
    pages.add(readme());
    try (Stream<Path> files = Files.walk(DOCS, 2)) {
      for (Path file : files.filter(file -> file.toString().endsWith(".md")).sorted().toList()) {
        DocPage page = read(file);
        if (!page.examples().isEmpty()) {
          pages.add(page);
        }
      }
    }
    return pages;
  }

  /** The example of a workload, which is one class. */
  static String workloadJava() throws IOException {
    String page = Files.readString(DOCS.resolve("reference/extensions.md"));
    int begin = page.indexOf("```java\n") + "```java\n".length();
    return page.substring(begin, page.indexOf("```", begin));
  }

  private static DocPage read(Path file) throws IOException {
    List<Example> examples = new ArrayList<>();
    boolean console = false;
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith("```")) {
        console = line.equals("```console");
      } else if (console && line.startsWith("$ ")) {
        examples.add(new Example(bare(line.substring(2)), new ArrayList<>()));
      } else if (console) {
        examples.getLast().shown().add(line);
      } else if (line.startsWith("- run: ")) {
        examples.add(new Example(bare(line.substring("- run: ".length())), new ArrayList<>()));
      }
    }
    return new DocPage(file, examples);
  }

  @Override
  public String toString() {
    return file.getFileName().toString();
  }

  private static String bare(String command) {
    return command.replaceFirst("\\s+#.*", "").strip();
  }
}
