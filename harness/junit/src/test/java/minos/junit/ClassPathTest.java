package minos.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The class path of a project that depends on minos-junit")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ClassPathTest {
  /** What the project brings itself: JUnit and its annotations. */
  private static final Pattern JUNIT =
      Pattern.compile("(junit-(jupiter|platform)|opentest4j|apiguardian-api|jspecify)(-.*)?\\.jar");

  @Test
  void has_the_modules_of_the_harness_and_no_other_library() {
    assertEquals(Set.of("check", "core", "disk", "worlds", "store", "harness"), libraries());
  }

  private static Set<String> libraries() {
    // Surefire puts the real class path there if it starts Java with a jar that only refers to it.
    String classPath =
        System.getProperty("surefire.test.class.path", System.getProperty("java.class.path", ""));
    return Arrays.stream(classPath.split(File.pathSeparator))
        .map(Path::of)
        .filter(path -> !path.startsWith(Path.of("target").toAbsolutePath()))
        .map(ClassPathTest::library)
        .filter(name -> !JUNIT.matcher(name).matches())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The name of a jar, or of a module, which is a folder in a build that makes no jars. */
  private static String library(Path path) {
    return path.endsWith("target/classes")
        ? path.getName(path.getNameCount() - 3).toString().replace("cli", "harness")
        : path.getFileName().toString().replaceFirst("^minos-([a-z]+)-.*", "$1");
  }
}
