package minos.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.cluster.Capability;
import minos.cluster.SystemUnderTest;
import minos.cluster.World;
import minos.docker.EngineFaultLimits;
import minos.fault.BuiltInFaultType;
import minos.fault.FaultSupport;
import minos.fault.NamedFaults;
import minos.host.clock.VdsoClock;
import minos.host.syscall.SupervisorProbe;
import minos.process.relay.RelayedServers;
import minos.sim.SimulatedStore;
import minos.store.DescribedStoreSystem;
import minos.systems.RaftKv;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the table in {@code docs/faults.md} with what the worlds offer; with {@code -Dfix=true}
 * it updates it.
 */
@DisplayName("The table of faults by world")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("docker")
class FaultTableTest {
  private static final Path PAGE = Path.of("..", "docs", "faults.md");
  private static final Pattern TABLE =
      Pattern.compile("(?m)^\\| fault \\| `--in sim`.*\\n(\\|.*\\n)*");
  private static final List<World> WORLDS =
      List.of(World.SIM, World.PROCESS, World.DOCKER, World.SSH, World.KUBERNETES);

  private static final String PLAIN =
      """
      image: minos-no-such-image
      command: store
      ports: [client]
      read: {http: "GET http://{address}:{client}/{key}"}
      write: {http: "PUT http://{address}:{client}/{key}", body: "{value}"}
      """;
  private static final String MEMBERS =
      """
      member: "{address}"
      members: {add: {command: add}, remove: {command: remove}}
      """;

  /** What a description may add to get more faults, the simplest first. */
  private static final List<Addition> ADDITIONS =
      List.of(
          new Addition("yes", ""),
          new Addition(
              "[`member`](reference/system-calls.md#partitions)",
              "member: \"{address}:{client.link}\""),
          new Addition(
              "[`files`](reference/fault-details.md#damaged-files)",
              "files: {log: \"{data}/log\", snapshot: \"{data}/snapshot\"}"),
          new Addition("[`members`](reference/store-descriptions.md#membership-changes)", MEMBERS),
          new Addition(
              "[`add-learner`, `transfer`](reference/store-descriptions.md#membership-changes)",
              MEMBERS.replace(
                  "remove:", "add-learner: {command: learn}, transfer: {command: lead}, remove:")),
          new Addition(
              "[`joins`](reference/clusters.md#roles)",
              MEMBERS + "roles: {db: {count: 3}, spare: {joins: db}}"),
          new Addition(
              "[`versions`](reference/store-descriptions.md#rolling-upgrades)",
              "versions: {old: store-1, new: store-2}"),
          new Addition(
              "[`empty-disk`](reference/store-descriptions.md#promises)",
              "promises: {empty-disk: true}"),
          new Addition("[`power`](machines.md)", "power: {off: switch-off, on: switch-on}"));

  private record Addition(String cell, String keys) {}

  /** A kind of store in one world, and the cell of a fault that it is the first to have. */
  private record Offer(String cell, FaultSupport support) {
    boolean has(BuiltInFaultType type) {
      try {
        return !NamedFaults.resolveNames(List.of(type.label()), support).isEmpty();
      } catch (IllegalArgumentException e) {
        return false;
      }
    }
  }

  private final List<String> ofThisMachine = obstaclesOfThisMachine();

  @Test
  void has_what_the_worlds_offer() throws IOException {
    String written = Files.readString(PAGE);
    Matcher table = TABLE.matcher(written);
    assertTrue(table.find());
    String page = table.replaceFirst(Matcher.quoteReplacement(table()));

    if (Boolean.getBoolean("fix")) {
      Files.writeString(PAGE, page);
    } else {
      assertEquals(page, written, PAGE + " is out of date: run this test with -Dfix=true");
    }
  }

  private String table() {
    List<List<Offer>> columns = WORLDS.stream().map(this::offers).toList();
    Map<String, List<String>> faultsByCells = new LinkedHashMap<>();
    for (BuiltInFaultType type : BuiltInFaultType.values()) {
      String cells =
          columns.stream()
              .map(offers ->
                  offers.stream()
                      .filter(offer -> offer.has(type))
                      .map(Offer::cell)
                      .findFirst()
                      .orElse("no"))
              .collect(Collectors.joining(" | "));
      faultsByCells.computeIfAbsent(cells, any -> new ArrayList<>()).add(name(type));
    }
    StringBuilder table = new StringBuilder("| fault |");
    WORLDS.forEach(world -> table.append(" `--in ").append(world.label()).append("` |"));
    table.append("\n|").append("---|".repeat(WORLDS.size() + 1)).append('\n');
    faultsByCells.forEach((cells, faults) ->
        table.append(
            "| %s | %s |\n"
                .formatted(String.join(", ", faults.stream().distinct().toList()), cells)));
    return table.toString();
  }

  private static String name(BuiltInFaultType type) {
    return "`"
        + type.label().replaceFirst("^(crash(?!-at-call)|disk-(flip|truncate|revert))-.*", "$1-...")
        + "`";
  }

  private List<Offer> offers(World world) {
    Stream<Offer> own =
        world.hasVirtualTime()
            ? Stream.of(
                offer(
                    "yes",
                    new SimulatedStore("plain", setup -> host -> (from, message) -> {}),
                    world),
                offer(
                    "[`tolerates`](java.md#your-code-in-the-simulation)",
                    new TolerantStore(),
                    world))
            : ADDITIONS.stream()
                .map(addition ->
                    offer(
                        addition.cell(),
                        DescribedStoreSystem.fromDescription("minos.yaml", PLAIN + addition.keys()),
                        world));
    Stream<Offer> reference =
        Stream.of(new RaftKv())
            .filter(store -> store.worlds().contains(world))
            .map(store -> offer("reference store", store, world));
    return Stream.concat(own, reference).toList();
  }

  private Offer offer(String cell, SystemUnderTest system, World world) {
    Map<Capability, String> lacks = new HashMap<>(system.lacks(world));
    // A wipe needs members. Without an engine, that reason is hidden behind the one of this
    // machine.
    lacks.computeIfPresent(
        Capability.WIPE, (wipe, why) -> lacks.getOrDefault(Capability.MEMBERSHIP, why));
    lacks.values().removeIf(why -> ofThisMachine.stream().anyMatch(why::contains));
    return new Offer(cell, FaultSupport.of(system, 5, lacks));
  }

  /** The page names these needs below its table, which must be the same on any machine. */
  private static List<String> obstaclesOfThisMachine() {
    Stream<Optional<String>> obstacles =
        Stream.of(
            EngineFaultLimits.diskObstacle(),
            EngineFaultLimits.clientCutObstacle(),
            EngineFaultLimits.limitObstacle(),
            EngineFaultLimits.volumeObstacle(),
            VdsoClock.whyUnsupported(),
            SupervisorProbe.local().whyCannotWatchFileCalls(),
            RelayedServers.whyUnsupported());
    return Stream.concat(
            obstacles.flatMap(Optional::stream),
            Stream.of("the kernel of the Docker host", "needs root on the Docker host"))
        .toList();
  }

  private static final class TolerantStore extends SimulatedStore {
    TolerantStore() {
      super("tolerant", setup -> host -> (from, message) -> {});
    }

    @Override
    protected Set<Capability> tolerates() {
      return EnumSet.allOf(Capability.class);
    }
  }
}
