package minos.gallery;

import java.util.Map;
import minos.gallery.fetch.StorePackages;

/**
 * A version of a store in the gallery.
 *
 * @param name such as {@code 2.9.10}
 * @param descriptionFile the file name of its store description, or of the Java source of its
 *     {@link minos.sim.SimSystem}
 * @param variables overrides for the default (first) values of the description's variables
 */
record GalleryVersion(
    String name, String descriptionFile, Map<String, String> variables, StorePackages packages) {
  boolean isSimulated() {
    return descriptionFile.endsWith(".java");
  }
}
