package minos.docker.node;

import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.docker.Engine;
import minos.host.ServerFile;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Reads and writes files in a container, which need not be running. */
record ContainerFiles(Engine engine, String container) {
  private static final int REGULAR_MODE = 0644;
  private static final int EXECUTABLE_MODE = 0755;

  record User(long uid, long gid) {
    static final User ROOT = new User(0, 0);
  }

  /**
   * Copies a file into the container.
   *
   * @param folder the folder that the file's path is relative to
   */
  void put(ServerFile file, String folder, User owner) throws IOException {
    byte[] bytes = file.content().read();
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(archive)) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      TarArchiveEntry entry = new TarArchiveEntry(file.path().toString());
      entry.setSize(bytes.length);
      entry.setMode(file.isExecutable() ? EXECUTABLE_MODE : REGULAR_MODE);
      entry.setUserId(owner.uid());
      entry.setGroupId(owner.gid());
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

  Optional<byte[]> read(Path path) throws IOException {
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(
            engine.client().copyArchiveFromContainerCmd(container, path.toString()).exec())) {
      return tar.getNextEntry() == null ? Optional.empty() : Optional.of(tar.readAllBytes());
    } catch (NotFoundException e) {
      return Optional.empty();
    } catch (DockerException e) {
      throw new IOException(Engine.reason(e), e);
    }
  }

  boolean exists(Path path) throws IOException {
    try (InputStream archive =
        engine.client().copyArchiveFromContainerCmd(container, path.toString()).exec()) {
      return archive.read() >= 0;
    } catch (NotFoundException e) {
      return false;
    }
  }

  /**
   * The user that runs the server. Minos resolves it itself, because Docker's file copy would look
   * it up on the Docker host.
   */
  User user() throws IOException {
    String userAndGroup = engine.inspect(container).getConfig().getUser();
    String user = Objects.requireNonNullElse(userAndGroup, "").replaceFirst(":.*", "");
    if (user.isEmpty()) {
      return User.ROOT;
    }
    boolean isUid = user.matches("\\d{1,9}");
    if (isUid) {
      return new User(Long.parseLong(user), /* gid= */ 0);
    }
    byte[] passwd =
        read(Path.of("/etc/passwd")).orElseThrow(() -> new NoSuchFileException("/etc/passwd"));
    // Matches "etcd:x:1000:1000:"; the groups are the uid and the gid.
    Matcher line =
        Pattern.compile("(?m)^" + Pattern.quote(user) + ":[^:]*:(\\d{1,10}):(\\d{1,10}):")
            .matcher(new String(passwd, StandardCharsets.UTF_8));
    return line.find()
        ? new User(Long.parseLong(line.group(1)), Long.parseLong(line.group(2)))
        : User.ROOT;
  }
}
