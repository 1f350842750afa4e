package minos.results;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;

/**
 * A file or folder of results could not be created, written or read. The message is one line for
 * the user.
 */
public final class FileAccessException extends Exception {
  public FileAccessException(String message) {
    super(message);
  }

  private FileAccessException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Describes why a user-specified file could not be written. */
  public static FileAccessException userFileWriteError(Path path, IOException cause) {
    String why = cause instanceof NoSuchFileException ? "no such folder" : describeCause(cause);
    return new FileAccessException("cannot write " + path + ": " + why, cause);
  }

  /** Describes why a file in the folder of the results could not be written. */
  public static FileAccessException writeError(Path path, IOException cause) {
    return new FileAccessException(
        "cannot write " + path + ": " + describeCause(cause) + advice(cause), cause);
  }

  /** Describes why a file could not be read. */
  public static FileAccessException readError(Path path, IOException cause) {
    return new FileAccessException("cannot read " + path + ": " + describeCause(cause), cause);
  }

  /** An I/O action on a path. */
  public interface PathAction<T> {
    T apply(Path path) throws IOException;
  }

  /** Reads a path, and describes a failure as {@link #readError} does. */
  public static <T> T readOrThrow(Path path, PathAction<T> reader) throws FileAccessException {
    try {
      return reader.apply(path);
    } catch (IOException e) {
      throw readError(path, e);
    }
  }

  /** Writes a path, and describes a failure as {@link #writeError} does. */
  public static <T> T writeOrThrow(Path path, PathAction<T> writer) throws FileAccessException {
    try {
      return writer.apply(path);
    } catch (IOException e) {
      throw writeError(path, e);
    }
  }

  /** Writes a path, and describes a failure as {@link #userFileWriteError} does. */
  public static <T> T writeUserFileOrThrow(Path path, PathAction<T> writer)
      throws FileAccessException {
    try {
      return writer.apply(path);
    } catch (IOException e) {
      throw userFileWriteError(path, e);
    }
  }

  private static String describeCause(IOException cause) {
    return switch (cause) {
      case AccessDeniedException e -> "permission denied";
      case NoSuchFileException e -> "no such file";
      case NotDirectoryException e -> "not a folder";
      case FileAlreadyExistsException e -> e.getFile() + " exists and is not a folder";
      case FileSystemException e when e.getReason() != null -> decapitalized(e.getReason());
      default -> Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getSimpleName());
    };
  }

  private static String advice(IOException cause) {
    String reason = Objects.requireNonNullElse(cause.getMessage(), "");
    return reason.contains("No space left")
        ? "; free some space (old runs can be deleted) or choose another folder with --results"
        : "; choose another folder with --results";
  }

  private static String decapitalized(String reason) {
    return reason.substring(0, 1).toLowerCase(Locale.ROOT) + reason.substring(1);
  }
}
