package minos.gallery;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the suites that run every store of the gallery in its broken and its fixed version. They
 * are files, so that all that other suites can do applies to them.
 */
final class GallerySuite {
  private static final String HEAD =
      """
      # Made from the files gallery.yaml in workloads/stores by GalleryFilesTest, with -Dfix=true.
      suite: %s
      about: >
        Runs real stores in versions with a known bug, which Minos must find, and in versions without it, which must be valid.
        %s

      retries: 2
      defaults: { in: process }

      scenarios:
      """;

  private GallerySuite() {}

  /** The suite with all known bugs. */
  static String all(Gallery gallery) {
    return HEAD.formatted("gallery", "The packages are fetched on first use.")
        + scenarios(gallery, false);
  }

  /** The suite with the bugs that are found in seconds, for CI. */
  static String quick(Gallery gallery) {
    return HEAD.formatted("gallery-quick", "Only those that take seconds.")
        + scenarios(gallery, true);
  }

  private static String scenarios(Gallery gallery, boolean onlyQuick) {
    // Several bugs of a store may share the run that is clean.
    Set<String> scenarios = new LinkedHashSet<>();
    for (GalleryStore store : gallery.stores()) {
      for (GalleryBug bug : store.bugs()) {
        if (bug.isInShortSuite() || !onlyQuick) {
          scenarios.add(
              scenario(
                  "known bug: " + bug.knownBug().violation(),
                  store.systemName(bug.version()),
                  options(store, bug.options()),
                  List.of("expect: invalid", "attempts: " + bug.attempts())));
          GalleryBug.CleanRun clean = bug.controlRun();
          scenarios.add(
              scenario(
                  "without the bug: " + bug.knownBug().violation(),
                  store.systemName(clean.version()),
                  options(store, clean.options()),
                  List.of()));
        }
      }
    }
    return String.join("", scenarios);
  }

  private static Map<String, String> options(GalleryStore store, Map<String, String> own) {
    Map<String, String> options = new LinkedHashMap<>(own);
    if (store.needsContainers()) {
      options.put("in", "docker");
    }
    return options;
  }

  private static String scenario(
      String name, String system, Map<String, String> options, List<String> more) {
    List<String> lines = new ArrayList<>(List.of("  - name: " + quoted(name)));
    lines.add("system: " + quoted(system));
    options.forEach((option, value) -> lines.add(option + ": " + quoted(value)));
    lines.addAll(more);
    return String.join("\n    ", lines) + "\n";
  }

  private static String quoted(String text) {
    return text.matches("[a-z0-9][a-z0-9-]*")
        ? text
        : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
