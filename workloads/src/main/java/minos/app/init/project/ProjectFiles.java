package minos.app.init.project;

import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads text files of a project. */
record ProjectFiles(Path folder) {
  private static final int SOURCES_MAX = 500;
  private static final int FILES_MAX = 50_000;
  private static final long BYTES_MAX = 500_000;
  private static final int DEPTH_MAX = 8;
  private static final Set<String> SOURCES =
      Set.of(
          "c", "cc", "cpp", "cs", "ex", "go", "java", "js", "kt", "mjs", "php", "pl", "py", "rb",
          "rs", "scala", "sh", "ts", "zig");
  private static final Set<String> SKIPPED =
      Set.of(
          "build",
          "dist",
          "docs",
          "example",
          "examples",
          "node_modules",
          "out",
          "results",
          "target",
          "test",
          "tests",
          "third_party",
          "vendor",
          "venv");

  /** Returns the text of a file; empty if there is none. */
  Optional<String> text(String name) throws IOException {
    Path file = folder.resolve(name);
    return Files.isRegularFile(file) ? text(file) : Optional.empty();
  }

  private static Optional<String> text(Path file) throws IOException {
    try {
      return Optional.of(Files.readString(file, StandardCharsets.UTF_8));
    } catch (MalformedInputException e) {
      return Optional.empty(); // Not a text.
    }
  }

  String name(Path file) {
    return folder.relativize(file).toString();
  }

  /**
   * Lists the source files without tests and examples; files near the top of the project come
   * first.
   */
  List<Path> sources() throws IOException {
    List<Path> found = new ArrayList<>();
    Files.walkFileTree(
        folder,
        Set.of(),
        DEPTH_MAX,
        new SimpleFileVisitor<>() {
          private int visited;

          @Override
          public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
            String name = String.valueOf(each.getFileName());
            boolean skipped = SKIPPED.contains(name) || name.startsWith(".");
            return skipped && !each.equals(folder)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (isSource(file) && attributes.size() <= BYTES_MAX) {
              found.add(file);
            }
            visited++;
            return found.size() < SOURCES_MAX && visited < FILES_MAX
                ? FileVisitResult.CONTINUE
                : FileVisitResult.TERMINATE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE; // Another user's.
          }
        });
    found.sort(
        Comparator.comparingInt(Path::getNameCount).thenComparing(Comparator.naturalOrder()));
    return found;
  }

  private static boolean isSource(Path file) {
    String name = String.valueOf(file.getFileName());
    int dot = name.lastIndexOf('.');
    return dot > 0
        && SOURCES.contains(name.substring(dot + 1))
        && !name.matches("(?i)(test_.*|.*[._-]tests?\\.\\w+|.*Test\\.\\w+)");
  }
}
