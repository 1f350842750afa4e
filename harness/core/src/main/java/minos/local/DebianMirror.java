package minos.local;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the Debian mirror among apt's sources. The name of a release (apt's "suite") does not
 * identify the mirror: other vendors also use {@code bookworm} or {@code stable}.
 */
public final class DebianMirror {
  /** The {@code apt-get indextargets} format that prints each source with its origin. */
  public static final String ORIGIN_FORMAT = "$(REPO_URI) $(ORIGIN)";

  /** Matches {@code 'http://deb.debian.org/debian/dists/bookworm/InRelease' ...}. */
  private static final Pattern RELEASE =
      Pattern.compile("'(\\S+/)dists/(bullseye|bookworm|trixie|forky|sid|stable)/InRelease' .*");

  private DebianMirror() {}

  /**
   * Returns the source whose origin is Debian. Most containers have no package lists, and so no
   * origins. The fallback is a source without an origin: preferably one with an {@code -updates}
   * suite, or else one whose path ends in {@code debian}.
   *
   * @param uris the output of {@code apt-get --print-uris update}
   * @param origins lines in the {@link #ORIGIN_FORMAT}
   */
  public static Optional<String> find(List<String> uris, List<String> origins) {
    List<String> sources =
        uris.stream()
            .map(RELEASE::matcher)
            .filter(Matcher::matches)
            .map(line -> line.group(1))
            .toList();
    List<String> withoutOrigin =
        sources.stream()
            .filter(source -> origins.stream().noneMatch(line -> line.startsWith(source + " ")))
            .toList();
    return sources.stream()
        .filter(source -> origins.contains(source + " Debian"))
        .findFirst()
        .or(() -> withoutOrigin.stream().filter(source -> hasUpdates(source, uris)).findFirst())
        .or(() -> withoutOrigin.stream().filter(source -> source.endsWith("/debian/")).findFirst())
        .or(() -> withoutOrigin.stream().findFirst());
  }

  private static boolean hasUpdates(String source, List<String> uris) {
    return uris.stream()
        .anyMatch(line -> line.startsWith("'" + source + "dists/") && line.contains("-updates/"));
  }
}
