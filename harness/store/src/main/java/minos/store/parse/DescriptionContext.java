package minos.store.parse;

import java.nio.file.Path;

/**
 * What all parts of a store description share.
 *
 * @param store its name
 * @param folder of the file, in which commands run
 */
record DescriptionContext(
    String store, Path folder, DescriptionVariables variables, RequestDescriptionParser requests) {

  /** The path of a file that the description names, as short as the working directory allows. */
  Path file(String name) {
    Path file = folder.resolve(name);
    Path here = Path.of("").toAbsolutePath();
    return file.startsWith(here) ? here.relativize(file) : file;
  }
}
