package minos.docker.node;

import com.github.dockerjava.api.exception.NotFoundException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import minos.docker.Engine;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * A file that is put into a container before its server starts, unless the server has had it
 * before. The server may change it.
 *
 * @param path in the container
 */
public record ContainerFile(String path, Content content, boolean isExecutable) {
  private static final int PLAIN = 0644;
  private static final int EXECUTABLE = 0755;

  /** Provides the bytes of a file. */
  public interface Content {
    byte[] read() throws IOException;
  }

  /**
   * @param container need not be running
   * @param folder in which the path begins
   */
  void put(Engine engine, String container, String folder, ContainerUser owner) throws IOException {
    byte[] bytes = content.read();
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive)) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      TarArchiveEntry entry = new TarArchiveEntry(path);
      entry.setSize(bytes.length);
      entry.setMode(isExecutable ? EXECUTABLE : PLAIN);
      entry.setUserId(owner.user());
      entry.setGroupId(owner.group());
      tar.putArchiveEntry(entry);
      tar.write(bytes);
      tar.closeArchiveEntry();
    }
    engine
        .client()
        .copyArchiveToContainerCmd(container)
        .withRemotePath(folder)
        .withTarInputStream(new ByteArrayInputStream(archive.toByteArray()))
        .exec();
  }

  boolean exists(Engine engine, String container) throws IOException {
    try (InputStream archive =
        engine.client().copyArchiveFromContainerCmd(container, path).exec()) {
      return archive.read() >= 0;
    } catch (NotFoundException e) {
      return false;
    }
  }
}
