package minos.host.remote;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.ShellText;

/** The way to a host: all that a world has to provide for it. */
public interface RemoteAccess {
  /**
   * The program of this machine that runs a bash script there as root, and passes on its input and
   * output.
   */
  LocalProgram asRoot(String script);

  /** See {@link minos.host.Host#runBesideServer}. */
  CommandResult runBesideServer(Duration limit, List<String> words);

  /** Whether the server has other files and programs than the scripts of {@link #asRoot}. */
  default boolean hasServerContainer() {
    return false;
  }

  /** The path under which scripts find a file that the server has under this one. */
  default String pathOf(Path file) {
    return ShellText.word(file.toString());
  }
}
