package minos.gallery.fetch;

import java.util.List;

/**
 * The packages of one version of a store.
 *
 * @param debian names of Debian packages, whose dependencies are fetched, too
 * @param release their Debian release; empty if there are no Debian packages
 * @param version the required version of the first Debian package
 * @param maven artifacts as {@code group:name:version}; the suffix {@code @jar} excludes
 *     dependencies
 * @param npm packages as {@code name@version}
 * @param conda conda-forge packages as {@code name=version}
 */
public record StorePackages(
    List<String> debian,
    String release,
    String version,
    List<String> maven,
    List<String> npm,
    List<String> conda) {}
