package minos.ssh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import minos.cluster.FaultNotInjected;
import minos.host.remote.RemoteAccess;
import minos.host.remote.RemoteHost;
import minos.local.CommandResult;
import minos.local.FreePorts;
import minos.local.LocalProgram;
import minos.local.ShellText;

/** A machine that Minos reaches by SSH. */
final class Machine implements RemoteAccess, AutoCloseable {
  /** Minos's root folder on a machine. */
  static final String HOME = "/var/lib/minos";

  private final SshConnection connection;

  /** The address after the {@code =} in {@code --hosts}; empty if there is none. */
  private final String configuredAddress;

  private final Map<Integer, Integer> localPortsByRemotePort = new ConcurrentHashMap<>();
  private volatile MachineSurvey survey = new MachineSurvey(Map.of());
  private volatile String shellPrelude = "";

  /**
   * Creates a machine without logging in.
   *
   * @param host as in {@code --hosts}: {@code db1} or {@code db1=10.0.0.1}
   */
  Machine(String host, Path controlSocket) {
    String[] parts = host.split("=", 2);
    this.connection = new SshConnection(parts[0], controlSocket);
    this.configuredAddress = parts.length == 2 ? parts[1] : "";
  }

  String sshDestination() {
    return connection.destination();
  }

  /** Logs in (or back in, after a reboot) and inspects the machine without changing it. */
  MachineSurvey logIn() throws FaultNotInjected {
    connection.open();
    survey = MachineSurvey.collect(connection);
    for (Map.Entry<Integer, Integer> port : localPortsByRemotePort.entrySet()) {
      connection.forward(port.getValue(), addresses().address(), port.getKey());
    }
    return survey;
  }

  MachineSurvey survey() {
    return survey;
  }

  RemoteHost.Addresses addresses() throws FaultNotInjected {
    return survey.addresses(configuredAddress);
  }

  /**
   * Whether the machine sees the SSH connection come from one of this computer's own addresses;
   * false behind a jump host or NAT.
   */
  boolean isDirectlyReachable() throws FaultNotInjected {
    try {
      return NetworkInterface.getByInetAddress(InetAddress.getByName(addresses().clientAddress()))
          != null;
    } catch (IOException e) {
      return false;
    }
  }

  /** The address at which Minos reaches the machine's port: directly, or through an SSH tunnel. */
  InetSocketAddress reachableAddress(int port) throws FaultNotInjected, IOException {
    if (isDirectlyReachable()) {
      return new InetSocketAddress(addresses().address(), port);
    }
    if (!localPortsByRemotePort.containsKey(port)) {
      int localPort = FreePorts.allocate();
      connection.forward(localPort, addresses().address(), port);
      localPortsByRemotePort.put(port, localPort);
    }
    return new InetSocketAddress(
        InetAddress.getLoopbackAddress(), localPortsByRemotePort.getOrDefault(port, 0));
  }

  /** Sets the shell lines that enter the server's folder and put its programs on the PATH. */
  void setShellPrelude(String lines) {
    shellPrelude = lines;
  }

  String shellPrelude() {
    return shellPrelude;
  }

  @Override
  public LocalProgram asRoot(String script) {
    List<String> sudo = survey.isRoot() ? List.of() : List.of("sudo", "-n");
    return connection.command(
        LocalProgram.of(sudo).withArguments("bash", "-c", script).commandLine());
  }

  @Override
  public CommandResult runInServerEnv(Duration timeout, List<String> command) {
    return connection
        .command(List.of("sh", "-c", shellPrelude + "\nexec " + ShellText.quoteAll(command)))
        .run(timeout);
  }

  @Override
  public void close() {
    connection.close();
  }
}
