package minos.gallery;

import java.util.Map;
import minos.gallery.fetch.StorePackages;

/**
 * A version of a store in the gallery.
 *
 * @param name such as {@code 2.9.10}
 * @param description name of its store description, or of the Java source of its {@link
 *     minos.sim.SimSystem}
 * @param variables of that description, as far as they differ from its first values
 */
record GalleryVersion(
    String name, String description, Map<String, String> variables, StorePackages packages) {
  boolean isSimulated() {
    return description.endsWith(".java");
  }
}
