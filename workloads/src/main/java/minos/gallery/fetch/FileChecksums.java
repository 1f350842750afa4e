package minos.gallery.fetch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import minos.local.Folders;
import minos.text.Sha256;

/** The checksums of all files in a folder, as {@code sha256sum} prints them. */
final class FileChecksums {
  private static final String SEPARATOR = "  ";

  private FileChecksums() {}

  static String compute(Path folder) throws IOException {
    StringBuilder lines = new StringBuilder();
    for (Path file : Folders.files(folder).stream().sorted().toList()) {
      if (isFile(file)) {
        lines.append(checksum(file)).append(SEPARATOR).append(folder.relativize(file)).append('\n');
      }
    }
    return lines.toString();
  }

  /** Returns the first file in the folder that is missing or modified, if any. */
  static Optional<String> firstChangedFile(Path folder, String checksums) throws IOException {
    for (String line : checksums.lines().filter(it -> it.contains(SEPARATOR)).toList()) {
      String[] sumAndName = line.split(SEPARATOR, 2);
      Path file = folder.resolve(sumAndName[1]);
      if (!isFile(file) || !checksum(file).equals(sumAndName[0])) {
        return Optional.of(sumAndName[1]);
      }
    }
    return Optional.empty();
  }

  private static boolean isFile(Path path) {
    return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
  }

  private static String checksum(Path file) throws IOException {
    MessageDigest digest = Sha256.newDigest();
    Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    return HexFormat.of().formatHex(digest.digest());
  }
}
