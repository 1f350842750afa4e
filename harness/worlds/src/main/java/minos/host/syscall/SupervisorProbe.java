package minos.host.syscall;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import minos.cluster.PowerLossRule;
import minos.local.CommandResult;
import minos.local.Folders;
import minos.local.LocalProgram;
import minos.local.ProcFolder;

/**
 * Whether Minos can intercept system calls on this machine (see {@link ProcessSupervisor}). Probed
 * once with a small Perl script.
 *
 * @param whyCannotWatchFileCalls why Minos cannot watch system calls on files; empty if it can
 * @param whyCannotRedirectConnections why Minos cannot redirect connections; empty if it can
 */
public record SupervisorProbe(
    Optional<String> whyCannotWatchFileCalls, Optional<String> whyCannotRedirectConnections) {
  /**
   * Creates a file, then connects to 127.0.0.1:0, which succeeds only if the connection is
   * redirected. In the script, 2 is AF_INET, 1 is SOCK_STREAM, and {@code pack} builds the {@code
   * sockaddr_in}.
   */
  private static final String PERL_SCRIPT =
      "alarm 10; mkdir 'folder'; open(F, '>', 'folder/file'); socket(S, 2, 1, 0); connect(S,"
          + " pack('S n C4 x8', 2, 0, 127, 0, 0, 1)) or exit 3";

  private static final class Lazy {
    static final SupervisorProbe INSTANCE = probe();
  }

  public static SupervisorProbe local() {
    return Lazy.INSTANCE;
  }

  private static SupervisorProbe probe() {
    boolean isSupportedPlatform =
        System.getProperty("os.name").equals("Linux")
            && ProcFolder.exists()
            && (SystemCall.IS_X86 || SystemCall.IS_ARM);
    if (!isSupportedPlatform) {
      return unsupported("Minos watches system calls only on Linux, on x86-64 or arm64");
    }
    if (LocalProgram.find("perl").isEmpty()) {
      return unsupported("Minos needs perl to watch system calls");
    }
    try {
      Path folder = Files.createTempDirectory("minos-calls");
      try {
        return probe(folder);
      } finally {
        Folders.deleteTemporary(folder);
      }
    } catch (IOException | LinkageError e) {
      return unsupported("Minos cannot watch system calls here: " + e.getMessage());
    }
  }

  private static SupervisorProbe probe(Path folder) throws IOException {
    SyscallStatistics statistics = new SyscallStatistics();
    Path data = Files.createDirectory(folder.resolve("data"));
    try (ServerSocket relay =
            new ServerSocket(
                /* port= */ 0,
                /* backlog= */ 1,
                InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
        ProcessSupervisor supervisor =
            new ProcessSupervisor(
                data,
                /* workFolder= */ folder.resolve("own"),
                new ProcessSupervisor.WatchOptions(
                    WatchedCalls.DATA_WRITES,
                    PowerLossRule.LINUX,
                    /* allowsAsynchronousIo= */ false,
                    /* redirects= */ Optional.of(address -> OptionalInt.of(relay.getLocalPort())),
                    /* isDiagnosticLog= */ file -> false,
                    statistics))) {
      CommandResult result =
          supervisor
              .prepareLaunch(LocalProgram.of("perl", "-e", PERL_SCRIPT).inFolder(data))
              .run(Duration.ofSeconds(20));
      boolean wasIntercepted = statistics.summary().seen() > 0;
      // Also check the file: Linux 5.0 to 5.4 can intercept a call, but cannot resume it.
      if (!wasIntercepted || !Files.exists(data.resolve("folder/file"))) {
        return unsupported(
            "this kernel or container does not let Minos watch system calls ("
                + result.output().strip()
                + ")");
      }
      Optional<String> whyCannotRedirect =
          result.succeeded()
              ? Optional.empty()
              : Optional.of(
                  "this kernel or container does not let Minos redirect connections; in Docker, add"
                      + " --cap-add SYS_PTRACE");
      return new SupervisorProbe(
          /* whyCannotWatchFileCalls= */ Optional.empty(), whyCannotRedirect);
    }
  }

  private static SupervisorProbe unsupported(String why) {
    return new SupervisorProbe(Optional.of(why), Optional.of(why));
  }
}
