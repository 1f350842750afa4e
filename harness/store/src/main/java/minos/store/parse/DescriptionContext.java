package minos.store.parse;

import java.nio.file.Path;

/**
 * State shared by the parsers of a store description.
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
   * Resolves a file name from the description; the result is relative if it is under the working
   * directory.
   */
  Path resolveFile(String name) {
    Path file = folder.resolve(name);
    Path workingFolder = Path.of("").toAbsolutePath();
    return file.startsWith(workingFolder) ? workingFolder.relativize(file) : file;
  }
}
