package minos.gallery;

import java.util.Map;
import minos.gallery.fetch.StorePackages;

/**
 * A version of a store in the gallery.
 *
 * @param name such as {@code 2.9.10}
 * @param description the file name of its store description, or of the Java source of its {@link
 *     minos.sim.SimSystem}
 * @param variables the description's variables that differ from their first values
 */
record GalleryVersion(
    String name, String description, Map<String, String> variables, StorePackages packages) {
  boolean isSimulated() {
    return description.endsWith(".java");
  }
}
