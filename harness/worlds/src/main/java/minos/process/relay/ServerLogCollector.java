package minos.process.relay;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import minos.host.cluster.FileGlob;

/**
 * Copies the log files of local servers. Skips files that a server renames or removes during the
 * copy.
 */
final class ServerLogCollector extends SimpleFileVisitor<Path> {
  private final FileGlob pattern;
  private final Path target;

  ServerLogCollector(FileGlob pattern, Path target) {
    this.pattern = pattern;
    this.target = target;
  }

  /** Copies the files that match the patterns to the target folder. */
  static void copy(List<FileGlob> patterns, Path target) throws IOException {
    for (FileGlob pattern : patterns) {
      Files.walkFileTree(pattern.root(), new ServerLogCollector(pattern, target));
    }
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
    if (pattern.matches(file) && Files.isRegularFile(file)) {
      Path copy = target.resolve(pattern.relativeCopyPath(file));
      Files.createDirectories(copy.getParent());
      try {
        Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
      } catch (NoSuchFileException e) {
        return visitFileFailed(file, e);
      }
    }
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
    if (e instanceof NoSuchFileException) {
      return FileVisitResult.CONTINUE;
    }
    throw e;
  }
}
