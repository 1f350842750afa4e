package minos.host.remote;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.ShellText;

/**
 * Runs commands on a remote host. A world needs to implement only this interface to get a {@link
 * RemoteHost}.
 */
public interface RemoteAccess {
  /**
   * Returns a local command that runs a bash script on the host as root, and forwards its input and
   * output.
   */
  LocalProgram asRoot(String script);

  /** See {@link minos.host.Host#runInServerEnv}. */
  CommandResult runInServerEnv(Duration timeout, List<String> command);

  /** Whether the server runs in a different container than the {@link #asRoot} scripts. */
  default boolean hasServerContainer() {
    return false;
  }

  /**
   * Translates a path as the server sees it to the path that scripts must use, quoted for the
   * shell.
   */
  default String scriptPath(Path file) {
    return ShellText.quote(file.toString());
  }
}
