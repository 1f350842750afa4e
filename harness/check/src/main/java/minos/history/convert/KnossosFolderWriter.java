package minos.history.convert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import minos.history.Columns;
import minos.history.EmptyInitialValueDetector;
import org.jspecify.annotations.Nullable;

/**
 * Writes a folder with one file per object, since {@code knossos.cli} checks one object per file.
 */
public final class KnossosFolderWriter {
  private static final int NAME_CHARS_MAX = 80;

  private KnossosFolderWriter() {}

  /**
   * Writes {@code KEY.edn} for each key, or {@code history.edn} if there are no keys.
   *
   * @return a note for each kind of lost information
   * @throws NotRepresentableException if {@code knossos.cli} has no model for the operations
   */
  public static List<String> write(Columns columns, Path folder)
      throws IOException, NotRepresentableException {
    ConversionLosses losses = new ConversionLosses();
    boolean startsAsEmptyString =
        columns.operationNames().contains("get")
            && EmptyInitialValueDetector.isInitialValueEmptyString(columns);
    int unusedProcess = 1 + columns.operations().map(columns::process).max().orElse(0);
    Columns.ByKey byKey = columns.byKey();
    Set<String> usedNames = new HashSet<>();
    for (int object = 0; object < columns.keys(); object++) {
      int[] events = byKey.eventsOf(object);
      String name = fileName(columns.keyAt(object));
      while (usedNames.contains(name.toLowerCase(Locale.ROOT))) {
        name = name + "-" + object;
      }
      usedNames.add(name.toLowerCase(Locale.ROOT));
      Files.write(
          folder.resolve(name + ".edn"),
          new KnossosObjectWriter(columns, events, startsAsEmptyString)
              .lines(unusedProcess, losses));
    }
    return losses.notes("a history for Knossos");
  }

  private static String fileName(@Nullable Object key) {
    String name = key == null ? "history" : String.valueOf(key);
    // Replaces a leading dot, and everything except letters, digits, '.', '_' and '-'.
    String safeName = name.replaceAll("[^\\p{L}\\p{N}._-]|^\\.", "_");
    return safeName.isEmpty()
        ? "_"
        : safeName.substring(0, Math.min(safeName.length(), NAME_CHARS_MAX));
  }
}
