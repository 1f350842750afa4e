package minos.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import minos.check.Validity;
import minos.history.Columns;
import minos.history.convert.ExportTarget;
import minos.history.convert.JepsenFolderWriter;
import minos.history.convert.KnossosFolderWriter;
import minos.history.convert.NotRepresentableException;
import minos.local.Folders;
import minos.outcome.Outcome;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.VerdictJson;

/** Writes the folders that {@code minos convert} makes for other tools. */
final class ExportFolderWriter {
  private ExportFolderWriter() {}

  /**
   * Writes the folder under a temporary name, and renames it when complete.
   *
   * @param source the history file, or a run folder that may also hold a verdict
   * @return one note for each kind of information that the export loses
   */
  static List<String> write(Columns columns, ExportTarget tool, Path source, Path target)
      throws BadArguments, FileAccessException, NotRepresentableException {
    Path tempFolder = Path.of(target + ".part");
    try {
      boolean isEmptyFolder = Files.isDirectory(target) && Folders.children(target).isEmpty();
      if (Files.exists(target) && !isEmptyFolder) {
        throw new BadArguments(target + " exists; name a new folder");
      }
      if (Files.exists(tempFolder)) {
        throw new BadArguments(
            tempFolder
                + " exists, perhaps since an earlier convert was killed; delete or rename it");
      }
      Files.createDirectories(tempFolder);
      try {
        List<String> notes = writeFiles(columns, tool, source, tempFolder);
        Files.move(tempFolder, target, StandardCopyOption.REPLACE_EXISTING);
        return notes;
      } finally {
        Folders.delete(tempFolder);
      }
    } catch (IOException e) {
      throw FileAccessException.userFileWriteError(target, e);
    }
  }

  private static List<String> writeFiles(
      Columns columns, ExportTarget tool, Path source, Path folder)
      throws IOException, FileAccessException, NotRepresentableException {
    if (tool == ExportTarget.KNOSSOS) {
      return KnossosFolderWriter.write(columns, folder);
    }
    JepsenFolderWriter.write(columns, resultsEdn(source), folder);
    return List.of();
  }

  /** The verdict that Jepsen or Minos stored with the history, as {@code results.edn}. */
  private static String resultsEdn(Path source) throws IOException, FileAccessException {
    Path jepsenResults = source.resolve("results.edn");
    if (Files.isRegularFile(jepsenResults)) {
      return Files.readString(jepsenResults);
    }
    Validity validity =
        VerdictJson.read(new RunFolder(source)).map(Outcome::validity).orElse(Validity.UNKNOWN);
    return "{:valid? "
        + switch (validity) {
          case VALID -> "true";
          case INVALID -> "false";
          case UNKNOWN -> ":unknown";
        }
        + "}\n";
  }
}
