package minos.gallery;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes {@code docs/bugs.md}: what Minos finds in the stores of the gallery. */
final class BugPage {
  private static final String HEAD =
      """
      # Bugs that Minos finds

      Each command fetches the store on first use, without installing it, and ends with `known bug: ...`. Most run as plain processes
      on this machine. `minos suite gallery` runs all of them, and each store also without its bug, which has to be valid.
      The first use of a store takes up to two minutes more. A run can miss the bug, above all on a busy machine; the suite tries up to
      three times.

      Bugs in current versions, unreported as far as we know, are on [a page of their own](../workloads/stores/findings/README.md).

      """;
  private static final String TABLE =
      """
      | store | promise | violation | fixed in |
      |---|---|---|---|
      """;

  private BugPage() {}

  /**
   * @param found the last run with each bug, by {@link FoundBug#id}
   * @param pictures names of the files in {@code docs/bugs}
   */
  static String of(Gallery gallery, Map<String, FoundBug> found, Set<String> pictures) {
    List<String> rows = new ArrayList<>();
    List<String> sections = new ArrayList<>();
    for (GalleryStore store : gallery.stores()) {
      for (GalleryBug bug : store.bugs()) {
        String system = store.systemName(bug.version());
        String id = FoundBug.id(system, bug.knownBug().violation());
        Optional<FoundBug> run = Optional.ofNullable(found.get(id));
        rows.add(
            "| `%s` | %s | [%s](%s) | %s |\n"
                .formatted(
                    system,
                    store.promise(),
                    bug.knownBug().violation(),
                    bug.knownBug().report(),
                    bug.fixedVersion().isEmpty() ? "" : bug.fixedVersion()));
        sections.add(section(store, bug));

        if (pictures.contains(picture(id))) {
          sections.add("\n![operations in real time](bugs/%s)\n".formatted(picture(id)));
        }
        run.ifPresent(it -> sections.add("\n```text\n" + it.contradiction() + "\n```\n"));
      }
    }
    return HEAD + TABLE + String.join("", rows) + String.join("", sections);
  }

  /** Identifies all bugs of the gallery, as {@link FoundBug#id} does. */
  static Set<String> ids(Gallery gallery) {
    return gallery.stores().stream()
        .flatMap(store ->
            store.bugs().stream()
                .map(bug ->
                    FoundBug.id(store.systemName(bug.version()), bug.knownBug().violation())))
        .collect(Collectors.toSet());
  }

  /** The name of the file with the picture of a bug; each version has one bug. */
  static String picture(String id) {
    return id.substring(0, id.indexOf(':')).replace('@', '-') + ".svg";
  }

  private static String section(GalleryStore store, GalleryBug bug) {
    GalleryBug.CleanRun clean = bug.controlRun();
    return """

    ## %s

    ```sh
    minos run --system %s
    ```

    That is short for %s. %s%s is valid.
    """
        .formatted(
            capital(bug.knownBug().violation()),
            store.systemName(bug.version()),
            code(bug.options()),
            clean.options().equals(bug.options()) ? "" : "With " + code(clean.options()) + ", ",
            clean.version().equals(bug.version())
                ? "it"
                : "`" + store.systemName(clean.version()) + "`");
  }

  private static String code(Map<String, String> options) {
    return options.entrySet().stream()
        .map(option -> "--" + option.getKey() + " " + option.getValue())
        .collect(Collectors.joining(" ", "`", "`"));
  }

  private static String capital(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }
}
