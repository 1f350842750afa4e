package minos.gallery;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import minos.cluster.KnownBug;
import minos.cluster.ObservedViolation;
import minos.text.ClosestMatch;

/**
 * A real store in the gallery of known bugs.
 *
 * @param name its folder name
 * @param promise its guarantee to clients, in a few words
 * @param minNodes the minimum cluster size
 * @param needsContainers whether it is available only as an image
 * @param versions its versions, oldest first
 */
record GalleryStore(
    String name,
    Path folder,
    String promise,
    int minNodes,
    boolean needsContainers,
    List<GalleryVersion> versions,
    List<GalleryBug> bugs) {

  GalleryVersion version(String versionName) {
    List<String> known = versions.stream().map(GalleryVersion::name).toList();
    if (!known.contains(versionName)) {
      throw new IllegalArgumentException(
          ClosestMatch.unknownMessage("version", versionName, known));
    }
    return versions.get(known.indexOf(versionName));
  }

  /** The known bugs of a version. */
  List<GalleryBug> bugs(GalleryVersion version) {
    return bugs.stream().filter(bug -> bug.version().equals(version.name())).toList();
  }

  /** The value of {@code --system} for a version: {@code nats@2.9.10}. */
  String systemName(String version) {
    return name + "@" + version;
  }

  String summary(GalleryVersion version) {
    return bugs(version).isEmpty()
        ? "promises " + promise
        : "known bug: "
            + bugs(version).stream()
                .map(bug -> bug.knownBug().violation())
                .collect(Collectors.joining("; "));
  }

  Optional<KnownBug> matchingBug(GalleryVersion version, ObservedViolation violation) {
    return bugs(version).stream()
        .filter(bug -> bug.explains(violation))
        .map(GalleryBug::knownBug)
        .findFirst();
  }
}
