package minos.history.format;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The file format of a history. */
public enum HistoryFormat {
  /** The format of Minos: one JSON object per line. */
  JSON_LINES("jsonl", "JSON lines", "json"),
  /** Jepsen's and Knossos's EDN maps, in a vector or at the top level. */
  EDN("edn", "EDN", "edn"),
  /** Jepsen's log, which porcupine's tests also use. */
  JEPSEN_LOG("log", "Jepsen's log", "log"),
  /** Key-value histories of porcupine's tests: EDN maps with get, put and append. */
  KV("kv", "porcupine's kv", "txt"),
  /** CSV with a header and one event per row. */
  CSV("csv", "CSV", "csv");

  private final String label;
  private final String title;
  private final String altExtension;

  HistoryFormat(String label, String title, String altExtension) {
    this.label = label;
    this.title = title;
    this.altExtension = altExtension;
  }

  /** The command-line name and usual file extension. */
  public String label() {
    return label;
  }

  /** The name of the format in messages. */
  public String title() {
    return title;
  }

  public static Optional<HistoryFormat> named(String label) {
    return Arrays.stream(values()).filter(format -> format.label.equals(label)).findFirst();
  }

  /** The format for a file's extension, ignoring {@code .gz}. */
  public static Optional<HistoryFormat> ofFileName(String file) {
    String name = file.toLowerCase(Locale.ROOT).replaceFirst("\\.gz$", "");
    String extension = name.substring(name.lastIndexOf('.') + 1);
    return name.indexOf('.') < 0
        ? Optional.empty()
        : Arrays.stream(values())
            .filter(
                format -> format.label.equals(extension) || format.altExtension.equals(extension))
            .findFirst();
  }

  /** Lists the names of all formats, for use in messages: {@code jsonl, edn, log}. */
  public static String labels() {
    return Arrays.stream(values()).map(HistoryFormat::label).collect(Collectors.joining(", "));
  }
}
