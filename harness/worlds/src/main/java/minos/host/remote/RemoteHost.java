package minos.host.remote;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.cluster.FaultNotInjected;
import minos.host.Host;
import minos.local.CommandResult;
import minos.local.LocalProgram;
import minos.local.ShellText;
import minos.time.WallClock;

/**
 * A host on which Minos runs scripts through a {@link RemoteAccess}, while it has a {@link
 * HostLease}. It needs bash 5, coreutils and util-linux.
 */
public final class RemoteHost implements Host {
  /** Precedes all scripts; logins often lack the folders with iptables and tc. */
  public static final String ENVIRONMENT = "export PATH=$PATH:/usr/sbin:/sbin\n";

  private static final Duration LIMIT = Duration.ofSeconds(20);
  private static final Duration TRANSFER_LIMIT = Duration.ofMinutes(10);
  private static final int CLOCK_READINGS = 5;

  private final String name;
  private final String folder;
  private final RemoteAccess access;
  private volatile Optional<Connection> connection = Optional.empty();
  private volatile Optional<Addresses> addresses = Optional.empty();
  private volatile Set<String> allAddresses = Set.of();

  /** See the methods of {@link Host} with these names. */
  public record Addresses(
      List<String> destinations, String clientAddress, OptionalInt controlPort) {
    public Addresses(String address, String clientAddress, OptionalInt controlPort) {
      this(List.of(address), clientAddress, controlPort);
    }

    public String address() {
      return destinations.getFirst();
    }
  }

  private record Connection(HostLease lease, RemoteShells shells) {}

  /**
   * @param folder that will hold all that the run has there; a plain word for a shell
   */
  public RemoteHost(String name, String folder, RemoteAccess access) {
    this.name = name;
    this.folder = folder;
    this.access = access;
  }

  /** Takes the lease. Only the first time removes data that an earlier run has left. */
  public void connect(Addresses found) throws FaultNotInjected {
    connection =
        Optional.of(
            new Connection(
                new HostLease(access, folder, addresses.isPresent()), new RemoteShells(access)));
    addresses = Optional.of(found);
    allAddresses =
        Pattern.compile(" inet6? ([0-9a-f.:]+)")
            .matcher(run("ip -o address show scope global").output())
            .results()
            .map(it -> it.group(1))
            .collect(Collectors.toSet());
  }

  public boolean isConnected() {
    return connection.isPresent();
  }

  /** Ends the lease, which heals the host; returns what may remain there. */
  public Optional<String> release() {
    Optional<String> left = connection.flatMap(it -> it.lease.end());
    forget();
    return left;
  }

  /** Closes the connection to a host that is gone. */
  public void forget() {
    connection.ifPresent(it -> {
      it.lease.abandon();
      it.shells.close();
    });
    connection = Optional.empty();
  }

  public String folder() {
    return folder;
  }

  RemoteAccess access() {
    return access;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String address() {
    return addresses.orElseThrow().address();
  }

  @Override
  public List<String> destinations() {
    return addresses.orElseThrow().destinations;
  }

  @Override
  public Set<String> allAddresses() {
    return allAddresses;
  }

  @Override
  public String clientAddress() {
    return addresses.orElseThrow().clientAddress;
  }

  @Override
  public OptionalInt controlPort() {
    return addresses.orElseThrow().controlPort;
  }

  @Override
  public boolean sharesClock() {
    return false;
  }

  @Override
  public boolean outlivesServer() {
    return true;
  }

  @Override
  public CommandResult run(String script) throws FaultNotInjected {
    return run(LIMIT, script);
  }

  public CommandResult run(Duration limit, String script) throws FaultNotInjected {
    Connection open = connection();
    try {
      return open.shells.run(limit, open.lease.guarded(script));
    } catch (FaultNotInjected e) {
      throw new FaultNotInjected(name + ": " + e.getMessage(), e);
    }
  }

  private Connection connection() throws FaultNotInjected {
    return connection.orElseThrow(() -> new FaultNotInjected(name + " is switched off"));
  }

  /** Runs a script that must succeed, and returns what it has printed. */
  public String output(String script) throws FaultNotInjected {
    return require(run(script)).strip();
  }

  private String require(CommandResult result) throws FaultNotInjected {
    if (!result.succeeded()) {
      throw new FaultNotInjected(name + ": a command " + result.failure());
    }
    return result.output();
  }

  /** Calls a function of {@code node.sh}. */
  public String control(String call) throws FaultNotInjected {
    return output(controlCommand(call));
  }

  /** The command that calls a function of {@code node.sh}. */
  String controlCommand(String call) {
    return "exec bash " + folder + "/node " + call;
  }

  /** See {@link HostLease#guarded}. */
  String guarded(String script) throws FaultNotInjected {
    return connection().lease.guarded(script);
  }

  /** Runs a script with a file of this machine as its input. */
  public void upload(Path file, String script) throws FaultNotInjected {
    transfer(script, Optional.of(file), Optional.empty());
  }

  /** Runs a script, and writes its output to a file of this machine. */
  void download(String script, Path file) throws FaultNotInjected {
    transfer(script, Optional.empty(), Optional.of(file));
  }

  private void transfer(String script, Optional<Path> input, Optional<Path> output)
      throws FaultNotInjected {
    require(access.asRoot(guarded(script)).transfer(TRANSFER_LIMIT, input, output));
  }

  /** The program that prints the output of the server until the lease ends. */
  LocalProgram outputFollower() throws FaultNotInjected {
    return access.asRoot(
        "exec tail -s 0.1 --pid $(<%s) -c +1 -f %s/output"
            .formatted(connection().lease.file(), folder));
  }

  @Override
  public CommandResult runBesideServer(Duration limit, String... words) {
    return new ServerCommands(this).run(limit, List.of(words));
  }

  @Override
  public void addPendingHeal(String script) throws FaultNotInjected {
    new ServerCommands(this).addPendingHeal(script);
  }

  @Override
  public void removePendingHeal(String script) throws FaultNotInjected {
    new ServerCommands(this).removePendingHeal(script);
  }

  @Override
  public void launch(List<String> words) throws FaultNotInjected {
    output("setsid " + ShellText.words(words) + " >/dev/null 2>&1 9>&- &");
  }

  @Override
  public void put(String into, String file, String text) throws FaultNotInjected {
    output("printf %%s %s >%s".formatted(ShellText.word(text), ShellText.word(into + "/" + file)));
  }

  /** Whether it can open a connection to a port. */
  public boolean reaches(String address, int port) {
    return succeeds("timeout 1 bash -c '</dev/tcp/%s/%d'".formatted(address, port));
  }

  /** Whether an address, or the one that a name stands for there, is its own. */
  public boolean owns(String address) {
    return succeeds(
        "ip route get $(getent ahosts %s | sed 's/ .*//;q') | grep -q '^local '"
            .formatted(ShellText.word(address)));
  }

  private boolean succeeds(String script) {
    try {
      return run(script).succeeded();
    } catch (FaultNotInjected e) {
      return false;
    }
  }

  /** How far its clock is ahead of this machine's, by the quickest of some readings. */
  public long clockOffsetMillis() throws FaultNotInjected {
    long quickest = Long.MAX_VALUE;
    long offset = 0;
    for (int reading = 0; reading < CLOCK_READINGS; reading++) {
      long before = WallClock.now().toEpochMilli();
      long there = Long.parseLong(output("echo ${EPOCHREALTIME/[.,]/}")) / 1000;
      long took = WallClock.now().toEpochMilli() - before;
      if (took < quickest) {
        quickest = took;
        offset = there - before - took / 2;
      }
    }
    return offset;
  }
}
