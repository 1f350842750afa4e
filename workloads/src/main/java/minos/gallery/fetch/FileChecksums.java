package minos.gallery.fetch;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.local.Folders;
import minos.text.Sha256;

/**
 * SHA-256 checksums of all files in a folder.
 *
 * @param files the checksum for each relative path
 */
record FileChecksums(Map<String, String> files) {

  static FileChecksums compute(Path folder) throws IOException {
    Map<String, String> sums = new TreeMap<>();
    for (Path file : Folders.files(folder)) {
      if (isFile(file)) {
        sums.put(folder.relativize(file).toString(), checksum(file));
      }
    }
    return new FileChecksums(sums);
  }

  /** Parses the {@code sha256sum} lines of {@link #text()}: checksum, two spaces, path. */
  static FileChecksums parse(String text) {
    return new FileChecksums(
        text.lines()
            .map(line -> line.split("  ", 2))
            .filter(parts -> parts.length == 2)
            .collect(Collectors.toMap(parts -> parts[1], parts -> parts[0])));
  }

  String text() {
    return new TreeMap<>(files)
        .entrySet().stream()
            .map(file -> file.getValue() + "  " + file.getKey() + "\n")
            .collect(Collectors.joining());
  }

  /** Returns the first file in the folder that is missing or modified, if any. */
  Optional<String> firstChangedFile(Path folder) throws IOException {
    for (Map.Entry<String, String> file : new TreeMap<>(files).entrySet()) {
      Path path = folder.resolve(file.getKey());
      if (!isFile(path) || !checksum(path).equals(file.getValue())) {
        return Optional.of(file.getKey());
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
