package minos.systems.image;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A Java runtime for the node's container image, from this machine or from another image. */
public interface ImageJavaRuntime {
  /** The Java modules that a server needs, plus the module of {@code jcmd} for debugging. */
  String MODULES =
      "java.base,java.logging,java.management,jdk.management,jdk.unsupported,java.naming,"
          + "jdk.httpserver,jdk.jcmd";

  /** The folder of the runtime in the image, relative to its root. */
  String INSTALL_PATH = "opt/java";

  /** The arguments of jlink; avoids options that need external tools such as objcopy. */
  static List<String> jlinkOptions(String output) {
    return List.of(
        "--add-modules", MODULES, "--no-header-files", "--no-man-pages", "--output", output);
  }

  /** Describes the runtime for the user, for example {@code the JDK in /usr/lib/jvm/java-21}. */
  String name();

  /**
   * Writes the runtime's files.
   *
   * @param root the folder that is copied to / in the image
   * @throws IOException with a one-line message for the user
   */
  void write(Path root) throws IOException;

  /** Returns the Dockerfile with the additional lines that this runtime needs. */
  default String adaptDockerfile(String dockerfile) {
    return dockerfile;
  }

  /**
   * A JDK from another image, for machines whose own JDK does not run in containers.
   *
   * @param image must set {@code JAVA_HOME}
   */
  record FromImage(String image) implements ImageJavaRuntime {
    private static final String COPY_LINE = "COPY runtime /\n";
    private static final String FROM_LINE = "FROM ${BASE}\n";

    @Override
    public String name() {
      return "the JDK in " + image;
    }

    @Override
    public void write(Path root) {}

    @Override
    public String adaptDockerfile(String dockerfile) {
      String jlinkArgs = String.join(" ", jlinkOptions("/runtime/" + INSTALL_PATH));
      String stage =
          "FROM %s AS jdk\nRUN \"$JAVA_HOME/bin/jlink\" %s\n\n".formatted(image, jlinkArgs);
      if (!dockerfile.contains(FROM_LINE) || !dockerfile.contains(COPY_LINE)) {
        throw new IllegalStateException("the Dockerfile has no line that copies the Java runtime");
      }
      return dockerfile
          .replace(FROM_LINE, stage + FROM_LINE)
          .replace(COPY_LINE, "COPY --from=jdk /runtime /\n");
    }
  }
}
