package minos.outcome;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import minos.outcome.stack.Signature;

/**
 * Why a store contradicted itself, as far as Minos saw it. A cause never changes a verdict.
 *
 * @param subject the write that is followed, such as {@code write 57 of key 3}; empty if none is
 * @param steps what happened, in time order
 * @param unseen the steps that a node is known to lack, at the time of the wrong answer
 * @param blindSpot why Minos cannot say more; empty if it saw links and files
 */
public record Cause(
    Kind kind,
    String subject,
    List<String> nodes,
    List<Step> steps,
    List<Step> unseen,
    String blindSpot) {

  /**
   * The sender of a write at the node that was asked. The time of that step is that of the request.
   */
  public static final String CLIENT = "client";

  /** The classes of causes. Each is something that Minos has seen, not a diagnosis. */
  public enum Kind {
    REFUSED_WRITE_APPLIED(
        "a refused write took effect",
        "an answer has the value of a write that had failed",
        "error handling; 'fail' in the description"),
    APPLIED_TWICE(
        "a value appeared twice",
        "an answer has a value twice, or a node wrote it again after a newer one, or before it was"
            + " dequeued twice",
        "retries, replay"),
    CAS_OVERTAKEN(
        "a compare-and-set succeeded after another write",
        "a compare-and-set succeeded, although another write was replicated after the value that it"
            + " expected",
        "where conditions are checked"),
    ACKED_UNREPLICATED(
        "acknowledged before a majority had received it",
        "a client learnt of the write before a majority had received it",
        "the commit rule"),
    ACKED_UNSYNCED(
        "acknowledged before a majority had synced it",
        "a client learnt of the write before a majority had synced it, and an unsynced copy was"
            + " lost",
        "syncs"),
    FORMER_LEADER_ANSWERED(
        "a former leader answered",
        "a replaced leader answered, while it still claimed to lead or was still cut off",
        "reads, leases"),
    FOLLOWER_ANSWERED(
        "a follower answered without it", "a follower answered without the write", "reads"),
    SKIPPED(
        "a node received later writes, but not this one",
        "a node received later writes from one that had this write, but not this one",
        "catch-up, snapshots"),
    LEADER_LACKED_IT(
        "a node without it became leader",
        "a node became leader that the write had not reached, or that had lost it before a sync",
        "votes, lost disks"),
    DISCARDED_FROM_FILES(
        "a node had it in a file, and lost it there",
        "the node had the write in a file, and a power loss, a truncation or a removal took it",
        "snapshots, truncation"),
    RESTARTED_WITHOUT_IT(
        "a node restarted, and answered without it",
        "the node went down between the write and its answer",
        "recovery"),
    NEW_LEADER_ANSWERED(
        "a new leader answered without it",
        "a leader that was elected after the write answered without it",
        "a leader's first reads, snapshots"),
    LOST_BY_NEW_LEADER(
        "a new leader lost it",
        "a leader that was elected after the write answered without it, and so did the final reads",
        "log repair, snapshots"),
    FORMER_LEADER_ACKED(
        "a former leader acknowledged it",
        "a leader acknowledged the write after another node was elected",
        "terms, the commit rule"),
    LOST(
        "an acknowledged write was lost",
        "reads missed the write to the end, and no restart or election explains that",
        "what happens between the request and its acknowledgement"),
    HOLDER_ANSWERED(
        "a node that had received it answered without it",
        "a node that had received the write answered without it",
        "reads, applying"),
    UNEXPLAINED("unexplained", "none of the other classes", "minos trace");

    private final String title;
    private final String definition;
    private final String hint;

    Kind(String title, String definition, String hint) {
      this.title = title;
      this.definition = definition;
      this.hint = hint;
    }

    public String definition() {
      return definition;
    }

    /** Where a store's developer might look first. */
    public String hint() {
      return hint;
    }

    public String title() {
      return title;
    }

    private String titleAfterRead() {
      return this == LOST
          ? "a write was lost after a read had returned it"
          : title.replace("acknowledged", "returned");
    }

    /** Whether a node gave a wrong answer, and nothing shows that the store has lost the write. */
    public boolean isStaleAnswer() {
      return Set.of(FORMER_LEADER_ANSWERED, FOLLOWER_ANSWERED, NEW_LEADER_ANSWERED, HOLDER_ANSWERED)
          .contains(this);
    }

    /** Whether only the final reads tell it from a stale answer. */
    public boolean needsFinalReads() {
      return this == LOST || this == LOST_BY_NEW_LEADER;
    }

    /** What identifies a contradiction with this cause; empty if it is unexplained. */
    public Optional<Signature> signature() {
      return this == UNEXPLAINED
          ? Optional.empty()
          : Optional.of(new Signature(label(this), /* frames= */ List.of()));
    }
  }

  /** The stations of a write's way. */
  public enum Station {
    RECEIVED,
    WRITTEN,
    SYNCED,
    ACKNOWLEDGED,

    /** A read returned the write before, or without, its acknowledgement. */
    RETURNED,
    WRITTEN_AGAIN,
    SKIPPED,
    DISCARDED,
    WENT_DOWN,
    ELECTED,
    ANSWERED;

    /** Whether each node passes it, so that it is shown as a row of a table. */
    public boolean isAtEachNode() {
      return compareTo(SYNCED) <= 0;
    }
  }

  /**
   * One thing that happened at a node.
   *
   * @param detail the sender or the file, at a station that each node passes; otherwise a phrase
   *     that follows the node's name
   */
  public record Step(long nanos, String node, Station station, String detail) {}

  /** The name of a kind or a station in files: {@code acked-unsynced}. */
  public static String label(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * One line for each kind of event outside the table, such as {@code 2.075 s n1 acknowledged it}.
   */
  public List<String> eventLines() {
    Map<List<Object>, List<Step>> alike = new LinkedHashMap<>();
    steps.stream()
        .filter(step -> !step.station().isAtEachNode())
        .forEach(step ->
            alike
                .computeIfAbsent(List.of(step.station(), step.detail()), any -> new ArrayList<>())
                .add(step));
    return alike.values().stream()
        .map(group ->
            "%s %s %s"
                .formatted(
                    (group.size() > 1 ? "by " : "") + seconds(group.getLast().nanos()),
                    group.stream()
                        .map(Step::node)
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(", ")),
                    group.getFirst().detail()))
        .toList();
  }

  /** Whether the write was seen in files, and no node lost it there or went down with it. */
  public boolean clearsPowerLoss() {
    List<Station> stations = steps.stream().map(Step::station).toList();
    return kind != Kind.UNEXPLAINED
        && stations.contains(Station.WRITTEN)
        && !stations.contains(Station.DISCARDED)
        && !stations.contains(Station.WENT_DOWN);
  }

  /** Adds a remark to the wrong answer. */
  public Cause withRemark(String remark) {
    List<Step> remarked =
        steps.stream()
            .map(it ->
                it.station() == Station.ANSWERED
                    ? new Step(it.nanos(), it.node(), it.station(), it.detail() + "; " + remark)
                    : it)
            .toList();
    return new Cause(kind, subject, nodes, remarked, unseen, blindSpot);
  }

  /** The title of its kind, which must not speak of an acknowledgement that never came. */
  public String title() {
    boolean wasOnlyRead = steps.stream().anyMatch(it -> it.station() == Station.RETURNED);
    return wasOnlyRead ? kind.titleAfterRead() : kind.title();
  }

  public String heading() {
    return title() + (subject.isEmpty() ? "" : " (" + subject + ")");
  }

  /** The cause without its table, for messages and issues. */
  public String sentence() {
    return "Cause: "
        + heading()
        + eventLines().stream().map("; "::concat).collect(Collectors.joining())
        + ".";
  }

  public static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }
}
