package minos.results;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.cluster.BrokenOff;
import minos.fault.FamilyTrait;
import minos.fault.Fault;
import minos.fault.Fault.Family;
import minos.fault.inject.ActiveFaultJournal;
import minos.json.JsonTrees;
import minos.local.OwnerProcess;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes {@code in-force.jsonl}, the journal of active faults. After a {@code kill -9}, the next
 * Minos process uses it to heal them. It records each fault before injection, each healed family of
 * faults, and the run's end. Every line is fsynced.
 */
public final class ActiveFaultJournalFile implements ActiveFaultJournal {
  static final String FILE = "in-force.jsonl";

  private static final String RUN = "run";
  private static final String OWNER = "owner";
  private static final String INJECTING = "breaking";
  private static final String HEALED = "healed";
  private static final String RUN_ENDED = "over";
  private static final String NANOS = "nanos";

  private final FileChannel file;
  private final boolean keepsCluster;
  private final Set<Family> unhealed = EnumSet.noneOf(Family.class);

  private ActiveFaultJournalFile(FileChannel file, boolean keepsCluster) {
    this.file = file;
    this.keepsCluster = keepsCluster;
  }

  /**
   * Starts the journal of a run.
   *
   * @param keepsCluster whether the cluster outlives the run
   */
  public static ActiveFaultJournalFile begin(RunFolder folder, String runName, boolean keepsCluster)
      throws FileAccessException {
    Path path = folder.path().resolve(FILE);
    try {
      FileChannel file =
          FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
      append(file, JsonTrees.newObject().put(RUN, runName).put(OWNER, OwnerProcess.self().label()));
      return new ActiveFaultJournalFile(file, keepsCluster);
    } catch (IOException e) {
      throw FileAccessException.writeError(path, e);
    }
  }

  @Override
  public void recordInjection(Fault fault, long nanos) {
    unhealed.add(fault.family());
    append(JsonTrees.newObject().put(INJECTING, fault.label()).put(NANOS, nanos));
  }

  @Override
  public void recordHealing(Family family, long nanos) {
    unhealed.remove(family);
    append(JsonTrees.newObject().put(HEALED, family.label()).put(NANOS, nanos));
  }

  private void append(ObjectNode line) {
    try {
      append(file, line);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write the fault journal", e);
    }
  }

  private static void append(FileChannel file, ObjectNode line) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap((line + "\n").getBytes(StandardCharsets.UTF_8));
    while (bytes.hasRemaining()) {
      file.write(bytes);
    }
    file.force(/* metaData= */ false);
  }

  /** Records the run's end, unless the cluster stays up with active faults. */
  @Override
  public void close() {
    try (file) {
      if (!keepsCluster || unhealed.isEmpty()) {
        append(file, JsonTrees.newObject().put(RUN_ENDED, keepsCluster ? "healed" : "removed"));
      }
    } catch (IOException e) {
      // Harmless: the next Minos process finds no leftovers.
    }
  }

  /**
   * The journal of a run whose process was killed.
   *
   * @param unhealed the family of each fault that might still be active, by the fault's label
   */
  public record UnfinishedRun(Path file, String runName, Map<String, Family> unhealed) {
    /** Describes the run in one line. */
    String describe() {
      return unhealed.isEmpty()
          ? runName + " was killed without active faults"
          : runName + " was killed with active faults: " + String.join(", ", unhealed.keySet());
    }

    /** Describes this run for the code that heals its cluster; empty if no fault is active. */
    Optional<BrokenOff> toAbandonedRun() {
      boolean hasFaultInsideServer =
          unhealed.values().stream().anyMatch(family -> family.has(FamilyTrait.INSIDE_PROCESS));
      return unhealed.isEmpty()
          ? Optional.empty()
          : Optional.of(new BrokenOff(runName, hasFaultInsideServer));
    }

    /** Records that nothing is left to clean up, so that the next start ignores this run. */
    void recordCleanup(String description) throws FileAccessException {
      try (FileChannel journal = FileChannel.open(file, StandardOpenOption.APPEND)) {
        // Start a new line, since the last one may be incomplete.
        journal.write(ByteBuffer.wrap(new byte[] {'\n'}));
        append(journal, JsonTrees.newObject().put(RUN_ENDED, description));
      } catch (IOException e) {
        throw FileAccessException.writeError(file, e);
      }
    }
  }

  /**
   * Reads a journal; empty if the run has ended or its process is alive.
   *
   * @throws FileAccessException if it cannot be read
   */
  static Optional<UnfinishedRun> readUnfinished(Path file) throws FileAccessException {
    String runName = "";
    Optional<OwnerProcess> owner = Optional.empty();
    Map<String, Family> unhealed = new TreeMap<>();
    for (JsonNode line : lines(file)) {
      if (line.has(RUN_ENDED)) {
        return Optional.empty();
      }
      if (line.has(RUN)) {
        runName = line.path(RUN).asString("");
        owner = OwnerProcess.parse(line.path(OWNER).asString(""));
      }
      // A missing key reads as "", which matches no fault and no family.
      Fault.fromRecordedLabel(line.path(INJECTING).asString(""))
          .ifPresent(fault -> unhealed.put(fault.label(), fault.family()));
      unhealed.values().removeIf(family -> family.label().equals(line.path(HEALED).asString("")));
    }
    return owner.filter(OwnerProcess::hasExited).isPresent()
        ? Optional.of(new UnfinishedRun(file, runName, Map.copyOf(unhealed)))
        : Optional.empty();
  }

  /** Reads the complete lines; the fault in an incomplete line was never injected. */
  private static List<JsonNode> lines(Path file) throws FileAccessException {
    List<String> lines = FileAccessException.readOrThrow(file, Files::readAllLines);
    return lines.stream().flatMap(line -> JsonTrees.tryParse(line).stream()).toList();
  }
}
