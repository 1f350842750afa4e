package minos.history.convert;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** A program for which Minos can write histories in EDN. */
public enum ExportTarget {
  /** {@code knossos.cli}, which takes a file for each object. */
  KNOSSOS,
  /** Elle, which takes transactions. */
  ELLE,
  /** Jepsen's {@code serve}, which shows a folder for each run. */
  JEPSEN;

  /** The name on the command line. */
  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static Optional<ExportTarget> named(String label) {
    return Arrays.stream(values()).filter(tool -> tool.label().equals(label)).findFirst();
  }

  /** Lists the names of all programs, for use in messages. */
  public static String labels() {
    return Arrays.stream(values()).map(ExportTarget::label).collect(Collectors.joining(", "));
  }
}
