package minos.gallery.fetch;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.local.Folders;
import minos.store.request.StoreCommandFactory;

/**
 * Makes unpacked programs runnable without installation. Each program gets a wrapper script that
 * uses the unpacked libraries, since the system's may be missing or incompatible.
 */
final class UnpackedPrograms {
  /**
   * The folder of the unpacked packages, as a shell expression that starts from the folder of the
   * wrapper script ($0 without its file name).
   */
  private static final String ROOT_FROM_SCRIPT = "${0%/*}/../../root/";

  private static final int HEADER_BYTES = 1 << 14;

  private final Path root;

  /** The unpacked dynamic loader, relative to {@code root}; empty if there is none. */
  private final String loader;

  private final String libraryPath;

  private UnpackedPrograms(Path root) throws IOException {
    this.root = root;
    this.loader =
        Folders.files(root).stream()
            .filter(file -> file.getFileName().toString().startsWith("ld-linux"))
            .map(file -> root.relativize(file).toString())
            .findFirst()
            .orElse("");
    this.libraryPath = libraryPath(root);
  }

  /**
   * Writes a wrapper script for each unpacked program.
   *
   * @param root the unpacked packages; the subfolder "root" of {@code folder}
   */
  static void writeWrappers(Path root, Path folder) throws IOException {
    Path scripts = Files.createDirectories(folder.resolve(StoreCommandFactory.PROGRAMS_FOLDER));
    UnpackedPrograms programs = new UnpackedPrograms(root);
    for (String binFolder : List.of("sbin", "bin", "usr/sbin", "usr/bin")) {
      if (Files.isDirectory(root.resolve(binFolder))) {
        try (Stream<Path> files = Files.list(root.resolve(binFolder))) {
          for (Path program : files.filter(Files::isRegularFile).toList()) {
            Path script = scripts.resolve(program.getFileName().toString());
            Files.writeString(script, programs.script(program));
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
          }
        }
      }
    }
  }

  private String script(Path program) throws IOException {
    boolean usesLoader = !loader.isEmpty() && needsLoader(program);
    String loaderCommand =
        usesLoader
            ? "\"%s\" --library-path \"%s\" ".formatted(ROOT_FROM_SCRIPT + loader, libraryPath)
            : "";
    // The second line is: exec ["LOADER" --library-path "LIBRARIES"] "PROGRAM" "$@"
    return "#!/bin/sh\nexec %s\"%s\" \"$@\"\n"
        .formatted(loaderCommand, ROOT_FROM_SCRIPT + root.relativize(program));
  }

  /** Whether the program is dynamically linked. */
  private static boolean needsLoader(Path program) throws IOException {
    try (InputStream in = Files.newInputStream(program)) {
      String start = new String(in.readNBytes(HEADER_BYTES), StandardCharsets.ISO_8859_1);
      return start.startsWith("\u007fELF") && start.contains("/ld-linux");
    }
  }

  private static String libraryPath(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(file -> file.getFileName().toString().matches("lib.*\\.so\\.\\d.*"))
          .map(file -> root.relativize(file.getParent()).toString())
          .distinct()
          .sorted()
          .map(folder -> ROOT_FROM_SCRIPT + folder)
          .collect(Collectors.joining(":"));
    }
  }
}
