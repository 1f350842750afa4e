package minos.store.parse;

import java.nio.file.Path;

/**
 * What all parts of a store description share.
 *
 * @param storeName the name of the store
 * @param folder the folder of the description, in which commands run
 */
record DescriptionContext(
    String storeName,
    Path folder,
    DescriptionVariables variables,
    RequestDescriptionParser requestParser) {

  /**
   * The path of a file that the description names, relative to the working directory if it lies
   * below it.
   */
  Path file(String name) {
    Path file = folder.resolve(name);
    Path workingFolder = Path.of("").toAbsolutePath();
    return file.startsWith(workingFolder) ? workingFolder.relativize(file) : file;
  }
}
