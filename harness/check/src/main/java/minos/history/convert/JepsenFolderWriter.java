package minos.history.convert;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import minos.history.Columns;
import minos.history.Op;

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
    EdnKeyStyle keyStyle = EdnKeyStyle.ofJepsen(columns);
    write(
        columns,
        new EdnWriter(keyStyle, EdnNameStyle.KEYWORDS, new ConversionLosses()),
        folder,
        "history.edn");
    write(columns, op -> textLine(keyStyle, op), folder, "history.txt");
    Files.writeString(folder.resolve("results.edn"), results);
  }

  private static void write(Columns columns, OpWriter writer, Path folder, String name)
      throws IOException, NotRepresentableException {
    CompletionValueFiller valueFiller = new CompletionValueFiller();
    try (Writer out = Files.newBufferedWriter(folder.resolve(name))) {
      HistoryConverter.write(columns, op -> writer.line(valueFiller.fillValue(op)), out);
    }
  }

  /** A tab-separated line of {@code history.txt}: process, type, operation, value and error. */
  private static String textLine(EdnKeyStyle keyStyle, Op op) {
    Object value = op.isByNemesis() ? op.value() : EdnNameStyle.KEYWORDS.convert(op.value());
    Object error = op.extra().get("error");
    return String.join(
            "\t",
            EdnText.process(op),
            ":" + op.type().name().toLowerCase(Locale.ROOT),
            EdnText.keywordOrString(op.f()),
            EdnText.value(keyStyle.valueToWrite(op, value)))
        + (error == null ? "" : "\t" + String.valueOf(error).replaceAll("\\s+", " "))
        + "\n";
  }
}
