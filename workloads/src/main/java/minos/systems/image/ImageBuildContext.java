package minos.systems.image;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import minos.disk.Disk;
import minos.local.ClassPaths;
import minos.local.Folders;
import minos.node.NodeMain;
import minos.text.BundledText;
import minos.text.Sha256;
import tools.jackson.core.json.JsonFactory;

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
    String dockerfile = BundledText.read(NodeMain.class, DOCKERFILE);
    Files.writeString(folder.resolve("Dockerfile"), runtime.adaptDockerfile(dockerfile));
    Optional<byte[]> jarBytes = embeddedJar();
    if (jarBytes.isPresent()) {
      Files.write(folder.resolve(JAR), jarBytes.get());
    } else {
      try (OutputStream out = Files.newOutputStream(folder.resolve(JAR))) {
        writeJar(out);
      }
    }
    Path runtimeFolder = folder.resolve("runtime");
    Folders.delete(runtimeFolder);
    runtime.write(runtimeFolder);
  }

  /** Computes a hash of everything in the image (64 hexadecimal digits) without building it. */
  public static String fingerprint() throws IOException {
    MessageDigest digest = Sha256.newDigest();
    digest.update(BundledText.read(NodeMain.class, DOCKERFILE).getBytes(StandardCharsets.UTF_8));
    digest.update(
        (ImageJavaRuntime.MODULES + System.getProperty("java.vm.version"))
            .getBytes(StandardCharsets.UTF_8));
    Optional<byte[]> jarBytes = embeddedJar();
    if (jarBytes.isPresent()) {
      digest.update(jarBytes.get());
    } else {
      for (Path codePath : codeLocations()) {
        for (Path file : Folders.files(codePath)) {
          digest.update(codePath.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
          digest.update(Files.readAllBytes(file));
        }
      }
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Returns the copy of the server's jar that the single jar of Minos contains. */
  private static Optional<byte[]> embeddedJar() throws IOException {
    try (InputStream in = ImageBuildContext.class.getResourceAsStream("/minos/node/" + JAR)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    }
  }

  /** The jars or folders with the classes that a server needs. */
  private static Set<Path> codeLocations() throws IOException {
    return ClassPaths.locations(NodeMain.class, Disk.class, JsonFactory.class);
  }

  private static void writeJar(OutputStream out) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, NodeMain.class.getName());
    String version = NodeMain.class.getPackage().getImplementationVersion();
    if (version != null) {
      manifest.getMainAttributes().put(Attributes.Name.IMPLEMENTATION_VERSION, version);
    }
    try (JarOutputStream jar = new JarOutputStream(new BufferedOutputStream(out), manifest)) {
      for (Path codePath : codeLocations()) {
        if (Files.isDirectory(codePath)) {
          addFiles(codePath, jar);
        } else {
          try (FileSystem content = FileSystems.newFileSystem(codePath)) {
            addFiles(content.getPath("/"), jar);
          }
        }
      }
    }
  }

  private static void addFiles(Path root, JarOutputStream jar) throws IOException {
    for (Path file : Folders.files(root)) {
      String name = root.relativize(file).toString().replace('\\', '/');
      if (!name.equals("META-INF/MANIFEST.MF")) {
        jar.putNextEntry(new JarEntry(name));
        Files.copy(file, jar);
        jar.closeEntry();
      }
    }
  }
}
