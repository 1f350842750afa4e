package minos.check.knossos;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Class paths with fake Knossos classes; Clojure is real. */
public final class FakeKnossos {
  private FakeKnossos() {}

  /** A Knossos that checks histories. */
  public static String classPath() {
    return with();
  }

  /**
   * @param folders test resources that come first: hangs, exits, swells, refuses, lacks
   */
  public static String with(String... folders) {
    Stream<String> resources =
        Stream.concat(Stream.of(folders), Stream.of("standin")).map(FakeKnossos::folder);
    return Stream.concat(resources, clojure().stream())
        .collect(Collectors.joining(File.pathSeparator));
  }

  static List<String> clojure() {
    String path =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    return Arrays.stream(path.split(File.pathSeparator))
        .filter(jar -> jar.contains("clojure") || jar.contains("spec"))
        .toList();
  }

  /** In the sources, since other modules get the resources of this one in a jar. */
  private static String folder(String name) {
    return Path.of("../core/src/test/resources/knossos", name)
        .toAbsolutePath()
        .normalize()
        .toString();
  }
}
