package minos.docker.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.docker.Engine;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The user and group ids with which the server of a container runs. The engine can look them up
 * when it copies a file, but looks on the Docker host instead of in the container.
 */
record ContainerUser(long user, long group) {
  static final ContainerUser ROOT = new ContainerUser(0, 0);

  static ContainerUser of(Engine engine, String container) throws IOException {
    String name =
        Objects.requireNonNullElse(
                engine.client().inspectContainerCmd(container).exec().getConfig().getUser(), "")
            .replaceFirst(":.*", "");
    if (name.matches("\\d{0,9}")) {
      return name.isEmpty() ? ROOT : new ContainerUser(Long.parseLong(name), 0);
    }
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(
            engine.client().copyArchiveFromContainerCmd(container, "/etc/passwd").exec())) {
      String users =
          tar.getNextEntry() == null ? "" : new String(tar.readAllBytes(), StandardCharsets.UTF_8);
      Matcher line =
          Pattern.compile("(?m)^" + Pattern.quote(name) + ":[^:]*:(\\d{1,10}):(\\d{1,10}):")
              .matcher(users);
      return line.find()
          ? new ContainerUser(Long.parseLong(line.group(1)), Long.parseLong(line.group(2)))
          : ROOT;
    }
  }
}
