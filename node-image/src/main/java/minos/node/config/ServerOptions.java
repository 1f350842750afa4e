package minos.node.config;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import minos.node.net.HostPort;
import minos.node.storage.DurableLog;
import minos.raft.CompactionSettings;
import minos.raft.Member;
import minos.raft.Membership;
import minos.raft.NodeId;
import minos.raft.RaftTimeouts;

/**
 * Options of a server.
 *
 * @param listen the bind address, if different from the advertised address
 * @param admin address of the admin endpoint, if any
 * @param logAndSecurity event log, startup notes, TLS, token and {@code --sabotage}
 */
public record ServerOptions(
    NodeId id,
    StorageOptions storage,
    Optional<HostPort> listen,
    Optional<HostPort> admin,
    RaftOptions raft,
    LogAndSecurityOptions logAndSecurity,
    Peers peers) {

  /**
   * The cluster that a server belongs to.
   *
   * @param servers the known members' addresses, including this server's; a new cluster must list
   *     all members
   * @param joinsExisting true to wait to be added to an existing cluster, false to bootstrap a new
   *     one
   */
  public record Peers(Map<NodeId, HostPort> servers, boolean joinsExisting) {}

  /** The membership to use before the log's first membership entry. */
  public Membership initialMembership() {
    SortedMap<NodeId, Member> members = new TreeMap<>();
    peers
        .servers()
        .forEach(
            (id, address) -> members.put(id, Member.withUnknownIncarnation(address.toString())));
    return peers.joinsExisting() ? Membership.EMPTY : Membership.of(members);
  }

  /** The address on which this server listens. */
  public HostPort listenAddress() {
    return listen.orElseGet(this::address);
  }

  /** The address that others connect to. */
  public HostPort address() {
    HostPort address = peers.servers().get(id);
    if (address == null) {
      throw new IllegalArgumentException(
          "--id " + id + ": not one of --peers " + peers.servers().keySet());
    }
    return address;
  }

  /** The output of {@code --help}. */
  public static final String HELP =
      """
      One server of the replicated key-value store that comes with Minos.

      java -jar minos-node.jar --id n1 --peers n1=HOST:PORT,n2=HOST:PORT,... --data DIR [OPTION]...
      java -jar minos-node.jar [OPTION]... --cs3700 PORT ID OTHER-ID...
      java -jar minos-node.jar [OPTION]... --maelstrom

        --id NAME                  name of this server, one of those in --peers
        --peers NAME=HOST:PORT,... all servers of a new cluster, this one included; for an existing
                                   cluster the servers that are known. This server listens on its
                                   own HOST:PORT for servers and clients, unless --listen is given.
                                   Members and addresses in the log take precedence
        --cluster new|join         new: start a new cluster once all servers in --peers are running
                                   (later a majority is enough); join: wait, with an empty --data,
                                   until an existing cluster adds this server (default new)
        --data DIR                 folder for persistent data; created if necessary
        --listen HOST:PORT         listen on this address; others connect to the one in --peers
        --admin HOST:PORT          serve status and metrics over HTTP on this address (default:
                                   off); :PORT means 127.0.0.1:PORT
        --election-timeout-ms N    start an election after N to 2N ms without a leader (default 300)
        --heartbeat-ms N           interval of a leader's heartbeats (default 50)
        --seed N                   random seed of the election timeouts (default: new each start)
        --lease-reads PERCENT      let a leader answer reads without asking a majority while its
                                   lease lasts; safe only if no server's clock runs faster than
                                   another's by more than this, 1 for 1 % (default: off)
        --snapshot-after SIZE      take a snapshot when the log has grown by this much, but at least
                                   by the size of the last snapshot (default 64m)
        --keep-log SIZE            keep this much of the log before a snapshot, for servers that lag
                                   behind (default 16m)
        --disk real|volatile|torn  what kill -9 does to writes without an fsync: nothing (real), it
                                   loses them like a power failure (volatile), or it loses random
                                   parts of them (torn); for tests (default real)
        --segment SIZE             size of the log's files (default 64m)
        --flaw ID                  break one rule of Raft on purpose, for tests
        --sabotage refused|obeyed  obeyed: requests to --admin can make this server's disk slow, full
                                   or broken, or crash the server at a given point; for tests only
                                   (default refused)
        --config FILE              read options from a JSON object whose keys are these flags
                                   without dashes ("peers" may be an object); flags on the command
                                   line take precedence. Also reads the format of students'
                                   clusters, together with --id and --data: peersPid "1,2,3"
                                   (names), peersHandle (host), startAddress (port minus name),
                                   timeOutMin (election timeout in ms); it ignores selfHandle,
                                   startMsgId, bufSize and timeOutRand
        --events FILE              append the server's events to this file, one JSON object per line
        --tls-cert FILE --tls-key FILE --tls-ca FILE
                                   PEM files for TLS 1.2 or 1.3 on all connections. Both sides need a
                                   certificate signed by the authority (--tls-ca). A server's
                                   certificate must contain its --id (as CN or DNS name), not its
                                   host. The key must be PKCS#8 (BEGIN PRIVATE KEY)
        --client-token-file FILE   require the token in this file from clients, and from servers
                                   without a certificate. Without TLS, the token can be read on the
                                   network
        --cs3700 PORT ID OTHER...  run as a replica of the course CS3700 instead: in memory, with
                                   datagrams to 127.0.0.1:PORT. Only --flaw, --election-timeout-ms
                                   and --heartbeat-ms may precede it (default 450 and 150)
        --maelstrom                run as a program for Maelstrom's workload lin-kv instead: in
                                   memory, with the same three options (default 300 and 50)
        --version                  print the version
        --help                     print this help

      SIGTERM stops the server gracefully: it answers pending requests and transfers its leadership.

      HTTP at --admin: GET /status (JSON), GET /metrics (Prometheus); POST /sabotage, if obeyed.

      Exit codes: 0 stopped on request (143 after SIGTERM), 254 bad arguments, 255 failed.
      """;

  /**
   * The options that take a value: all that the help lists, except --cs3700, --maelstrom, --version
   * and --help.
   */
  private static final Set<String> VALUE_FLAGS =
      Pattern.compile("--(?!cs3700|maelstrom|version|help)[a-z-]+")
          .matcher(HELP)
          .results()
          .map(MatchResult::group)
          .collect(Collectors.toSet());

  /**
   * Parses the command line, and the configuration file if it names one.
   *
   * @throws IllegalArgumentException with a one-line message for the user
   */
  public static ServerOptions parse(List<String> arguments) {
    CommandLineFlags flags = new CommandLineFlags(arguments, VALUE_FLAGS);
    Optional<ConfigFile> file =
        flags
            .path("--config")
            .map(path -> ConfigFile.read(path, VALUE_FLAGS, flags.singleValue("--id")));
    file.ifPresent(flags::addDefaultsFrom);
    try {
      return of(flags, file.map(ConfigFile::notes).orElse(List.of()));
    } catch (IllegalArgumentException e) {
      throw file.map(config -> config.withFileLocation(e)).orElse(e);
    }
  }

  private static ServerOptions of(CommandLineFlags flags, List<String> notes) {
    NodeId id = new NodeId(flags.requiredValue("--id"));
    Map<NodeId, HostPort> servers = parsePeers(flags.requiredValue("--peers"));
    long electionTimeoutMillis = flags.positiveLong("--election-timeout-ms", 300);
    long heartbeatMillis = flags.positiveLong("--heartbeat-ms", 50);
    if (heartbeatMillis >= electionTimeoutMillis) {
      throw new IllegalArgumentException(
          "--heartbeat-ms "
              + heartbeatMillis
              + ": must be less than --election-timeout-ms "
              + electionTimeoutMillis);
    }
    ServerOptions options =
        new ServerOptions(
            id,
            StorageOptions.of(flags),
            flags
                .singleValue("--listen")
                .map(text -> CommandLineFlags.parse("--listen", text, HostPort::parse)),
            flags
                .singleValue("--admin")
                .map(text -> text.startsWith(":") ? "127.0.0.1" + text : text)
                .map(text -> CommandLineFlags.parse("--admin", text, HostPort::parse)),
            new RaftOptions(
                RaftTimeouts.ofMillis(electionTimeoutMillis, heartbeatMillis),
                flags.allValues("--flaw"),
                flags.singleValue("--seed").map(text -> CommandLineFlags.parseLong("--seed", text)),
                parseMaxClockDrift(flags.singleValue("--lease-reads"))),
            logAndSecurity(flags, notes),
            new Peers(servers, flags.choice("--cluster", "new", "join").equals("join")));
    HostPort ignored = options.address(); // throws if --id is not among --peers
    return options;
  }

  private static LogAndSecurityOptions logAndSecurity(CommandLineFlags flags, List<String> notes) {
    List<String> tlsFlags = List.of("--tls-cert", "--tls-key", "--tls-ca");
    List<Path> files = tlsFlags.stream().flatMap(option -> flags.path(option).stream()).toList();
    if (!files.isEmpty() && files.size() < tlsFlags.size()) {
      String missing = tlsFlags.stream().filter(flag -> !flags.has(flag)).findFirst().orElseThrow();
      throw new IllegalArgumentException(
          missing + ": is required; --tls-cert, --tls-key and --tls-ca go together");
    }
    return new LogAndSecurityOptions(
        flags.path("--events"),
        files.isEmpty()
            ? Optional.empty()
            : Optional.of(
                new LogAndSecurityOptions.TlsFiles(files.get(0), files.get(1), files.get(2))),
        flags.path("--client-token-file"),
        notes,
        acceptsFaultCommands(flags));
  }

  private static Map<NodeId, HostPort> parsePeers(String text) {
    Map<NodeId, HostPort> servers = new LinkedHashMap<>();
    for (String peer : text.split(",", -1)) {
      int separator = peer.indexOf('=');
      if (separator < 1) {
        throw new IllegalArgumentException("--peers: '" + peer + "' is not NAME=HOST:PORT");
      }
      NodeId name = new NodeId(peer.substring(0, separator));
      if (name.name().getBytes(StandardCharsets.UTF_8).length > DurableLog.MAX_NAME_BYTES) {
        throw new IllegalArgumentException(
            "--peers: '" + name + "' is longer than " + DurableLog.MAX_NAME_BYTES + " bytes");
      }
      HostPort address =
          CommandLineFlags.parse("--peers", peer.substring(separator + 1), HostPort::parse);
      if (servers.put(name, address) != null) {
        throw new IllegalArgumentException("--peers: " + name + " appears twice");
      }
    }
    return servers;
  }

  private static boolean acceptsFaultCommands(CommandLineFlags flags) {
    boolean enabled = flags.choice("--sabotage", "refused", "obeyed").equals("obeyed");
    if (enabled && !flags.has("--admin")) {
      throw new IllegalArgumentException("--sabotage obeyed: also needs --admin HOST:PORT");
    }
    return enabled;
  }

  private static OptionalDouble parseMaxClockDrift(Optional<String> flagValue) {
    if (flagValue.isEmpty()) {
      return OptionalDouble.empty();
    }
    long percent = CommandLineFlags.parseLong("--lease-reads", flagValue.get());
    if (percent < 0 || percent > 99) {
      throw new IllegalArgumentException("--lease-reads " + percent + ": must be 0 to 99");
    }
    return OptionalDouble.of(percent / 100.0);
  }

  /**
   * The options that change how a server runs Raft.
   *
   * @param flaws the ids of the bugs to plant in the server
   * @param seed the random seed for election timeouts
   * @param leaseDrift the clock drift bound for lease reads (0.01 is 1%); empty disables leases
   */
  public record RaftOptions(
      RaftTimeouts timeouts, List<String> flaws, Optional<Long> seed, OptionalDouble leaseDrift) {}

  /**
   * Options of a server's storage.
   *
   * @param folder the data folder
   * @param diskKind what a kill does to writes without an fsync
   * @param segmentBytes the size of each log file (segment)
   */
  public record StorageOptions(
      Path folder, Kind diskKind, CompactionSettings compaction, int segmentBytes) {
    /** Matches a size such as {@code 65536} or {@code 64k}. */
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,9})([kmg]?)");

    private static final Map<String, Long> BYTES_PER_UNIT =
        Map.of("", 1L, "k", 1L << 10, "m", 1L << 20, "g", 1L << 30);

    private static final long SEGMENT_MIN = 64 << 10;
    private static final long SEGMENT_MAX = 1 << 30;

    /** What {@code kill -9} does to writes without an fsync. */
    public enum Kind {
      /** The writes survive in the operating system's page cache. */
      REAL,

      /** The writes are lost, as in a power failure. */
      VOLATILE,

      /**
       * The writes are lost except for random sectors, as if power failed while they were written.
       */
      TORN
    }

    static StorageOptions of(CommandLineFlags flags) {
      Path data = CommandLineFlags.parse("--data", flags.requiredValue("--data"), Path::of);
      CompactionSettings defaults = CompactionSettings.DEFAULT;
      long snapshotAfterBytes = parseSize("--snapshot-after", flags, defaults.thresholdBytes());
      long keepLogBytes =
          parseSize("--keep-log", flags, Math.min(defaults.retainedBytes(), snapshotAfterBytes));
      if (snapshotAfterBytes < 1) {
        throw new IllegalArgumentException("--snapshot-after 0: must be at least 1");
      }
      return new StorageOptions(
          data,
          Kind.valueOf(flags.choice("--disk", "real", "volatile", "torn").toUpperCase(Locale.ROOT)),
          new CompactionSettings(snapshotAfterBytes, keepLogBytes, defaults.chunkBytes()),
          checkedSegmentBytes(parseSize("--segment", flags, DurableLog.SEGMENT_BYTES)));
    }

    private static int checkedSegmentBytes(long bytes) {
      if (bytes < SEGMENT_MIN || bytes > SEGMENT_MAX) {
        throw new IllegalArgumentException("--segment " + bytes + ": must be 64k to 1g");
      }
      return (int) bytes;
    }

    private static long parseSize(String option, CommandLineFlags flags, long defaultBytes) {
      return flags.singleValue(option).map(text -> parseSize(option, text)).orElse(defaultBytes);
    }

    private static long parseSize(String option, String text) {
      Matcher matcher = SIZE.matcher(text);
      if (!matcher.matches()) {
        throw new IllegalArgumentException(
            option + ": '" + text + "' is not a size such as 65536, 64k, 64m or 1g");
      }
      long amount = Long.parseLong(matcher.group(1));
      String unit = matcher.group(2);
      return amount * BYTES_PER_UNIT.getOrDefault(unit, 1L);
    }
  }
}
