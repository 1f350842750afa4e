package minos.host.remote;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import minos.cluster.FaultNotInjected;
import minos.cluster.StoredFiles;
import minos.host.ServerFile;
import minos.host.cluster.FileGlob;

/**
 * The files of a server on a {@link RemoteHost}.
 *
 * @param scratch a local temporary file for uploads and downloads
 */
record RemoteFiles(RemoteHost host, ServerLaunch launch, Path scratch) implements StoredFiles {
  private static final long MAX_FILE_BYTES = 256L << 20;

  @Override
  public List<String> list(Kind kind) throws FaultNotInjected {
    return listFilesUnder(launch.data()).stream()
        .filter(name -> launch.layout().test(kind, name))
        .toList();
  }

  /**
   * Lists the files under a folder, except symbolic links, which may point to any file. A running
   * server may remove files meanwhile.
   */
  private List<String> listFilesUnder(Path folder) throws FaultNotInjected {
    return host.runOrFail(
            "find " + host.access().pathOf(folder) + " -type f -printf '%P\\n' 2>/dev/null; true")
        .lines()
        .sorted()
        .toList();
  }

  private String path(String name) {
    return host.access().pathOf(launch.data().resolve(name));
  }

  @Override
  public byte[] read(String name) throws FaultNotInjected {
    if (Long.parseLong(host.runOrFail("stat -c %s " + path(name))) > MAX_FILE_BYTES) {
      throw new FaultNotInjected("file " + name + " has more than 256 MB; leave it out of 'files'");
    }
    // Logs are often preallocated, and then mostly zeros.
    host.download("gzip -1 <" + path(name), scratch);
    try (InputStream in = new GZIPInputStream(Files.newInputStream(scratch), 1 << 16)) {
      return in.readAllBytes();
    } catch (IOException e) {
      throw new FaultNotInjected("file " + name + ": " + e.getMessage(), e);
    }
  }

  @Override
  public void write(String name, long position, byte[] bytes) throws FaultNotInjected {
    try {
      Files.write(scratch, bytes);
    } catch (IOException e) {
      throw new FaultNotInjected("file " + name + ": " + e.getMessage(), e);
    }
    host.upload(
        scratch,
        "dd of=%s bs=1M seek=%d oflag=seek_bytes conv=notrunc,fsync status=none"
            .formatted(path(name), position));
  }

  @Override
  public void truncate(String name, long size) throws FaultNotInjected {
    host.runOrFail("truncate -s %d %s && sync %2$s".formatted(size, path(name)));
  }

  @Override
  public int wipe() throws FaultNotInjected {
    int files = listFilesUnder(launch.data()).size();
    host.runOrFail("find " + host.access().pathOf(launch.data()) + " -mindepth 1 -delete");
    return files;
  }

  /**
   * Uploads the files that the launch lists, with the same owner as the data folder. Existing files
   * are kept, since the server may have changed them.
   *
   * @param isNewHost whether existing files outside the data folder come from an image, and must be
   *     replaced
   */
  void uploadLaunchFiles(boolean isNewHost) throws FaultNotInjected {
    for (ServerFile file : launch.files()) {
      String path = host.access().pathOf(file.path());
      if ((isNewHost && !file.path().startsWith(launch.data()))
          || !host.run("test -e " + path).succeeded()) {
        try {
          Files.write(scratch, file.content().read());
        } catch (IOException e) {
          throw new FaultNotInjected(
              "%s cannot get the file %s: %s".formatted(host.name(), file.path(), e.getMessage()),
              e);
        }
        host.upload(
            scratch,
            """
            file=%s data=%s
            mkdir -p "${file%%/*}" && cat >"$file" && chmod %s "$file" && sync "$file" || exit
            chown --reference "$data" "$file"
            find "$data" -type d -user 0 -exec chown --reference "$data" {} +
            """
                .formatted(
                    path,
                    host.access().pathOf(launch.data()),
                    file.isExecutable() ? "755" : "644"));
      }
    }
  }

  /** Fetches the log files that the server has written. */
  void collectLogs(Path folder) throws IOException, FaultNotInjected {
    for (FileGlob pattern : launch.logs()) {
      Path root = pattern.root();
      boolean isFile = host.run("test -f " + host.access().pathOf(root)).succeeded();
      for (Path file :
          isFile ? List.of(root) : listFilesUnder(root).stream().map(root::resolve).toList()) {
        if (pattern.matches(file)) {
          Path target = folder.resolve(pattern.relativeCopyPath(file));
          Files.createDirectories(target.getParent());
          host.download("cat " + host.access().pathOf(file), target);
        }
      }
    }
  }
}
