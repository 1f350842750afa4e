package minos.history.convert;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import minos.history.Columns;

/** Writes a run's folder in the layout of Jepsen, with the files that Jepsen's web page shows. */
public final class JepsenFolderWriter {
  private JepsenFolderWriter() {}

  /**
   * Writes {@code history.edn}, {@code history.txt} and {@code results.edn}.
   *
   * @param results the content of {@code results.edn}
   */
  public static void write(Columns columns, String results, Path folder)
      throws IOException, NotRepresentableException {
    EdnKeyStyle keys = EdnKeyStyle.ofJepsen(columns);
    write(
        columns,
        new EdnWriter(keys, EdnNameStyle.KEYWORDS, new ConversionLosses()),
        folder,
        "history.edn");
    write(columns, new JepsenTextWriter(keys), folder, "history.txt");
    Files.writeString(folder.resolve("results.edn"), results);
  }

  private static void write(Columns columns, OpWriter writer, Path folder, String name)
      throws IOException, NotRepresentableException {
    CompletionValueFiller completions = new CompletionValueFiller();
    try (Writer out = Files.newBufferedWriter(folder.resolve(name))) {
      HistoryConverter.write(columns, op -> writer.line(completions.complete(op)), out);
    }
  }
}
