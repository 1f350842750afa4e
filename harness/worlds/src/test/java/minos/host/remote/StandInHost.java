package minos.host.remote;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import minos.cluster.FaultNotInjected;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.ShellText;

/**
 * A host in a folder of this machine. Its scripts are root only in a user namespace with an empty
 * network, so they cannot set the clock or change a firewall.
 *
 * @param standIns functions of bash that replace programs; FOLDER stands for the folder
 */
public record StandInHost(Path folder, String standIns, boolean hasServerContainer)
    implements RemoteAccess {
  private static final LocalProgram ALONE = LocalProgram.of("unshare", "--map-root-user", "--net");

  /** These would only take time. */
  private static final String NO_NETWORK =
      "iptables() { false; }; ip6tables() { false; }; tc() { :; }; ip() { :; }\n";

  public StandInHost(Path folder, String standIns) {
    this(folder, standIns, false);
  }

  public RemoteHost connect() throws IOException, FaultNotInjected {
    return connect("n1", List.of("127.0.0.1"));
  }

  public RemoteHost connect(String name, List<String> destinations)
      throws IOException, FaultNotInjected {
    assumeTrue(
        ALONE.withArguments("true").run(Duration.ofSeconds(10)).succeeded(),
        "needs user namespaces");
    Files.writeString(
        folder.resolve("stand-ins"), NO_NETWORK + standIns.replace("FOLDER", folder.toString()));
    RemoteHost host = new RemoteHost(name, folder + "/run", this);
    host.connect(new RemoteHost.Addresses(destinations, "127.0.0.1", OptionalInt.empty()));
    return host;
  }

  /** Sends a signal to the guard of the current lease. */
  public void signalGuard(String signal) {
    CommandResult unused =
        LocalProgram.of("sh", "-c", "kill -%s $(cat %s/run/lease-*)".formatted(signal, folder))
            .run(Duration.ofSeconds(10));
  }

  /** Like ssh, it leaves the script running if it is killed itself. */
  @Override
  public CommandResult runInServerEnv(Duration limit, List<String> words) {
    String out = folder + "/beside-" + System.identityHashCode(words);
    return ALONE
        .withArguments(
            "sh",
            "-c",
            """
            setsid -f sh -c '"$@" >%1$s 2>&1; echo $? >%1$s.exit' sh %2$s >/dev/null 2>&1
            until [ -s %1$s.exit ]; do sleep 0.01; done
            cat %1$s; read -r code <%1$s.exit; rm %1$s.exit; exit "$code"
            """
                .formatted(out, ShellText.quoteAll(words)))
        .inFolder(folder)
        .withEnvironment("LOGIN_VARIABLE", "it's\nset")
        .run(limit);
  }

  @Override
  public LocalProgram asRoot(String script) {
    return ALONE
        .withArguments("bash", "-c", script)
        .withEnvironment("BASH_ENV", folder + "/stand-ins");
  }
}
