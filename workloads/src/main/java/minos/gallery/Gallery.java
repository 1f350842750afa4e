package minos.gallery;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minos.local.Folders;
import minos.yaml.MalformedYamlException;

/** The gallery: the real stores with known bugs that are bundled with Minos. */
record Gallery(List<GalleryStore> stores) {
  /** A known file, used to locate the gallery. */
  private static final String README = "/minos/gallery/stores/README.md";

  /** Reads the gallery from the class path: a folder or a jar. */
  static Gallery bundled() {
    URL readme = Gallery.class.getResource(README);
    if (readme == null) {
      throw new IllegalStateException(README + " is missing in this build; build Minos with Maven");
    }
    try {
      Path root = readmePath(readme.toURI()).resolveSibling(""); // the README's folder
      return read(root);
    } catch (IOException | URISyntaxException | MalformedYamlException e) {
      throw new IllegalStateException("the gallery cannot be read: " + e.getMessage(), e);
    }
  }

  /** Reads a gallery from a folder that has a subfolder for each store. */
  static Gallery read(Path root) throws IOException, MalformedYamlException {
    List<GalleryStore> stores = new ArrayList<>();
    for (Path folder : Folders.children(root)) {
      if (Files.exists(folder.resolve(GalleryFileParser.FILE))) {
        stores.add(GalleryFileParser.read(folder));
      }
    }
    return new Gallery(List.copyOf(stores));
  }

  private static Path readmePath(URI file) throws IOException {
    if (!file.getScheme().equals("jar")) {
      return Path.of(file);
    }
    FileSystem jar;
    try {
      jar = FileSystems.newFileSystem(file, Map.of());
    } catch (FileSystemAlreadyExistsException e) {
      jar = FileSystems.getFileSystem(file);
    }
    return jar.getPath(README);
  }
}
