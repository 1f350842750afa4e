package minos.gallery;

import java.util.Map;
import minos.gallery.fetch.StorePackages;

/**
 * One version of a gallery store.
 *
 * @param name such as {@code 2.9.10}
 * @param descriptionFile the store description file, or the Java source of a {@link
 *     minos.sim.SimSystem}
 * @param variables overrides for the description's variables
 */
record GalleryVersion(
    String name, String descriptionFile, Map<String, String> variables, StorePackages packages) {
  boolean isSimulated() {
    return descriptionFile.endsWith(".java");
  }

  /** The name of the {@link minos.sim.SimSystem} class; only for a simulated version. */
  String adapterClassName() {
    return descriptionFile.replace(".java", "");
  }
}
