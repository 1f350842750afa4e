package minos.local;

import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/** Finds Minos' own classes, for another JVM or a compiler. */
public final class ClassPaths {
  private ClassPaths() {}

  /** A class path of only the jars or folders that contain these classes. */
  public static String of(Class<?>... classes) throws IOException {
    return String.join(
        File.pathSeparator, locations(classes).stream().map(Path::toString).toList());
  }

  /** The jars or folders that contain these classes. */
  public static Set<Path> locations(Class<?>... classes) throws IOException {
    Set<Path> locations = new LinkedHashSet<>();
    for (Class<?> type : classes) {
      try {
        locations.add(Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()));
      } catch (URISyntaxException e) {
        throw new IOException("Minos' own classes cannot be found", e);
      }
    }
    return locations;
  }
}
