package minos.fault;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ClockSetting;
import minos.cluster.CrashPoint;
import minos.fault.NodeChange.Plain;

/** Reads the {@linkplain NodeChange#label labels} in stored faults. */
record NodeChangeParser(String text) {
  static NodeChange parse(Fault.Family family, String text) {
    return new NodeChangeParser(text).of(family);
  }

  private NodeChange of(Fault.Family family) {
    return switch (family) {
      case CLOCK ->
          clock()
              .orElse(
                  unknown(
                      "a clock setting is '+250 ms', '-250 ms and back every 50 ms' or 'x1.6'"));
      case DISK ->
          disk()
              .orElse(
                  unknown(
                      "a disk fault is 'slow 100', 'full', 'fail', 'flip FILE at OFFSET bit N' or"
                          + " 'cut FILE to SIZE'"));
      case CRASH ->
          among(Stream.of(CrashPoint.values()).map(NodeChange.Crash::new))
              .or(() -> CallPoint.parse(text).map(NodeChange.AtCall::new))
              .orElse(
                  unknown(
                      "a crash point is a name such as before-log-force, or a call as in"
                          + " faults.json"));
      case WIPE -> among(Stream.of(Plain.WIPE_AND_RESTART)).orElse(Plain.WIPE);
      case MEMBERS ->
          among(Stream.of(Plain.REMOVE, Plain.REPLACE, Plain.DEMOTE, Plain.TRANSFER, Plain.JOIN))
              .orElse(
                  unknown(
                      "a membership change is 'remove', 'replace', 'demote', 'transfer' or"
                          + " 'join'"));
      case RESOURCES -> limit().orElse(unknown("a limit is 'cpu 0.1' or 'memory +4194304 bytes'"));
      case UPGRADE ->
          as("(.*?) to (.*)", it -> new NodeChange.Upgrade(it.group(1), it.group(2)))
              .orElse(unknown("an upgrade is 'OLD to NEW'"));
      case PARTITION, PACKETS, KILL, PAUSE, CUSTOM -> unknown("this fault has no text");
    };
  }

  private Optional<NodeChange> clock() {
    return as("([+-]\\d{1,9}) ms", it -> new NodeChange.Clock(new ClockSetting.Jump(number(it, 1))))
        .or(() ->
            as(
                "([+-]\\d{1,9}) ms and back every (\\d{1,6}) ms",
                it -> new NodeChange.Clock(new ClockSetting.Strobe(number(it, 1), number(it, 2)))))
        .or(() ->
            as(
                "x(?![0.]+$)(\\d{1,3}(?:\\.\\d{1,3})?)",
                it ->
                    new NodeChange.Clock(new ClockSetting.Rate(Double.parseDouble(it.group(1))))));
  }

  private Optional<NodeChange> disk() {
    Optional<NodeChange> drawn =
        Stream.of(FileCorruption.values())
            .flatMap(kind ->
                as(
                    kind.label() + " by (-?\\d{1,19})",
                    it -> new NodeChange.Corruption(kind, new BigInteger(it.group(1)).longValue()))
                    .stream())
            .findFirst();
    return drawn
        .or(() -> among(Stream.of(Plain.FULL, Plain.FAIL)))
        .or(() -> as("slow (\\d{1,12})", it -> new NodeChange.SlowFsyncs(number(it, 1))))
        .or(() ->
            as(
                "flip (\\S{1,200}) at (\\d{1,12}) bit ([0-7])",
                it -> new NodeChange.FlippedBit(it.group(1), number(it, 2), (int) number(it, 3))))
        .or(() ->
            as(
                "cut (\\S{1,200}) to (\\d{1,12})",
                it -> new NodeChange.CutFile(it.group(1), number(it, 2))));
  }

  private Optional<NodeChange> limit() {
    return as("cpu (0\\.\\d{1,3})", it -> new NodeChange.CpuLimit(new BigDecimal(it.group(1))))
        .or(() ->
            as("memory \\+(\\d{1,12}) bytes", it -> new NodeChange.MemoryLimit(number(it, 1))));
  }

  private Optional<NodeChange> as(String pattern, Function<Matcher, NodeChange> meaning) {
    return Optional.of(Pattern.compile(pattern).matcher(text))
        .filter(Matcher::matches)
        .map(meaning);
  }

  private Optional<NodeChange> among(Stream<NodeChange> changes) {
    return changes.filter(change -> change.label().equals(text)).findFirst();
  }

  private NodeChange unknown(String expected) {
    return new NodeChange.Unknown(text, expected);
  }

  private static long number(Matcher match, int group) {
    return Long.parseLong(match.group(group));
  }
}
