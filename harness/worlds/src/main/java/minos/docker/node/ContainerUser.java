package minos.docker.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.docker.Engine;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The uid and gid of a container's server. Minos resolves them itself, because Docker's file copy
 * would look the user up on the Docker host.
 */
record ContainerUser(long uid, long gid) {
  static final ContainerUser ROOT = new ContainerUser(0, 0);

  static ContainerUser of(Engine engine, String container) throws IOException {
    String userAndGroup =
        engine.client().inspectContainerCmd(container).exec().getConfig().getUser();
    String user = Objects.requireNonNullElse(userAndGroup, "").replaceFirst(":.*", "");
    if (user.isEmpty()) {
      return ROOT;
    }
    boolean isUid = user.matches("\\d{1,9}");
    if (isUid) {
      return new ContainerUser(Long.parseLong(user), /* gid= */ 0);
    }
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(
            engine.client().copyArchiveFromContainerCmd(container, "/etc/passwd").exec())) {
      String passwd =
          tar.getNextEntry() == null ? "" : new String(tar.readAllBytes(), StandardCharsets.UTF_8);
      // Matches "etcd:x:1000:1000:"; the groups are the uid and the gid.
      Matcher line =
          Pattern.compile("(?m)^" + Pattern.quote(user) + ":[^:]*:(\\d{1,10}):(\\d{1,10}):")
              .matcher(passwd);
      return line.find()
          ? new ContainerUser(Long.parseLong(line.group(1)), Long.parseLong(line.group(2)))
          : ROOT;
    }
  }
}
