package minos.host.remote;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.ShellText;

/** Runs commands on a remote host; the only interface that a world must implement for it. */
public interface RemoteAccess {
  /**
   * Returns a local command that runs a bash script on the host as root, and forwards its input and
   * output.
   */
  LocalProgram asRoot(String script);

  /** See {@link minos.host.Host#runBesideServer}. */
  CommandResult runBesideServer(Duration timeout, List<String> command);

  /** Whether the server sees different files and programs than the scripts of {@link #asRoot}. */
  default boolean hasServerContainer() {
    return false;
  }

  /** Translates a path as the server sees it to the path that scripts must use. */
  default String scriptPath(Path file) {
    return ShellText.quote(file.toString());
  }
}
