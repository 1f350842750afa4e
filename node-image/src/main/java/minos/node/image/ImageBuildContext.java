package minos.node.image;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import minos.node.NodeMain;

/**
 * Creates the files that the node's container image is built from: Dockerfile, jar and Java
 * runtime.
 */
public final class ImageBuildContext {
  private static final String DOCKERFILE = "/minos/node/Dockerfile";
  private static final String JAR = "minos-node.jar";

  private ImageBuildContext() {}

  /**
   * Prepares a folder for {@code docker build}.
   *
   * @param folder created if necessary; existing files are overwritten
   * @param runtime the Java runtime to include
   * @throws IOException with a one-line message for the user
   */
  public static void write(Path folder, ImageJavaRuntime runtime) throws IOException {
    Files.createDirectories(folder);
    String dockerfile = new String(dockerfile(), StandardCharsets.UTF_8);
    Files.writeString(folder.resolve("Dockerfile"), runtime.adaptDockerfile(dockerfile));
    Optional<byte[]> jarBytes = prebuiltJar();
    if (jarBytes.isPresent()) {
      Files.write(folder.resolve(JAR), jarBytes.get());
    } else {
      try (OutputStream out = Files.newOutputStream(folder.resolve(JAR))) {
        writeJar(codeLocation(), out);
      }
    }
    Path runtimeFolder = folder.resolve("runtime");
    deleteAll(runtimeFolder);
    runtime.write(runtimeFolder);
  }

  /** Computes a hash of everything in the image (64 hexadecimal digits) without building it. */
  public static String fingerprint() throws IOException {
    MessageDigest digest = sha256();
    digest.update(dockerfile());
    digest.update(
        (ImageJavaRuntime.MODULES + System.getProperty("java.vm.version"))
            .getBytes(StandardCharsets.UTF_8));
    Optional<byte[]> jarBytes = prebuiltJar();
    Path codePath = codeLocation();
    if (jarBytes.isPresent()) {
      digest.update(jarBytes.get());
    } else {
      for (Path file : filesBelow(codePath)) {
        digest.update(codePath.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
        digest.update(Files.readAllBytes(file));
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  private static byte[] dockerfile() throws IOException {
    try (InputStream in = ImageBuildContext.class.getResourceAsStream(DOCKERFILE)) {
      if (in == null) {
        throw new IOException(
            DOCKERFILE + " is missing in the node's classes; build them with Maven");
      }
      return in.readAllBytes();
    }
  }

  /**
   * Returns the server's jar: the copy embedded in the full Minos jar, or else the jar that
   * contains this class. Empty if this class was loaded from a folder.
   */
  private static Optional<byte[]> prebuiltJar() throws IOException {
    try (InputStream in = ImageBuildContext.class.getResourceAsStream("/minos/node/" + JAR)) {
      if (in != null) {
        return Optional.of(in.readAllBytes());
      }
    }
    Path codePath = codeLocation();
    return Files.isRegularFile(codePath)
        ? Optional.of(Files.readAllBytes(codePath))
        : Optional.empty();
  }

  private static Path codeLocation() throws IOException {
    try {
      return Path.of(
          ImageBuildContext.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IOException("cannot find the node's own classes: " + e.getMessage(), e);
    }
  }

  private static void writeJar(Path codePath, OutputStream out) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, NodeMain.class.getName());
    try (JarOutputStream jar = new JarOutputStream(out, manifest)) {
      for (Path file : filesBelow(codePath)) {
        String name = codePath.relativize(file).toString().replace('\\', '/');
        if (!name.equals("META-INF/MANIFEST.MF")) {
          jar.putNextEntry(new JarEntry(name));
          Files.copy(file, jar);
          jar.closeEntry();
        }
      }
    }
  }

  private static List<Path> filesBelow(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  static void deleteAll(Path folder) throws IOException {
    if (Files.exists(folder)) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
