package minos.fault;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.cluster.CallPoint;
import minos.cluster.ClockSetting;
import minos.cluster.CrashPoint;
import minos.fault.NodeChange.SimpleChange;

/**
 * Parses what a stored fault did to one node from its {@linkplain NodeChange#label label}, such as
 * {@code +250 ms}. Each {@code match} method returns an empty stream if the text does not match.
 */
record NodeChangeParser(String text) {
  static NodeChange parse(Fault.Family family, String text) {
    return new NodeChangeParser(text).parseFor(family);
  }

  private NodeChange parseFor(Fault.Family family) {
    return switch (family) {
      case CLOCK ->
          firstOrUnknown(
              matchClock(),
              "a clock setting is '+250 ms', '-250 ms and back every 50 ms' or 'x1.6'");
      case DISK ->
          firstOrUnknown(
              matchDisk(),
              "a disk fault is 'slow 100', 'full', 'fail', 'flip FILE at OFFSET bit N' or"
                  + " 'cut FILE to SIZE'");
      case CRASH ->
          firstOrUnknown(
              matchCrash(),
              "a crash point is a name such as before-log-force, or a call as in faults.json");
      case WIPE -> matchLabel(SimpleChange.WIPE_AND_RESTART).findFirst().orElse(SimpleChange.WIPE);
      case MEMBERS ->
          firstOrUnknown(
              matchLabel(
                  SimpleChange.REMOVE,
                  SimpleChange.REPLACE,
                  SimpleChange.DEMOTE,
                  SimpleChange.TRANSFER,
                  SimpleChange.JOIN),
              "a membership change is 'remove', 'replace', 'demote', 'transfer' or 'join'");
      case RESOURCES ->
          firstOrUnknown(matchLimit(), "a limit is 'cpu 0.1' or 'memory +4194304 bytes'");
      case UPGRADE ->
          firstOrUnknown(
              matchPattern("(.*?) to (.*)", it -> new NodeChange.Upgrade(it.group(1), it.group(2))),
              "an upgrade is 'OLD to NEW'");
      case PARTITION, PACKETS, KILL, PAUSE, CUSTOM ->
          new NodeChange.Unknown(text, "this fault has no text");
    };
  }

  private NodeChange firstOrUnknown(Stream<NodeChange> matches, String formatHint) {
    return matches.findFirst().orElse(new NodeChange.Unknown(text, formatHint));
  }

  private Stream<NodeChange> matchClock() {
    return Stream.<Stream<ClockSetting>>of(
            matchPattern("([+-]\\d{1,9}) ms", it -> new ClockSetting.Jump(longGroup(it, 1))),
            matchPattern(
                "([+-]\\d{1,9}) ms and back every (\\d{1,6}) ms",
                it -> new ClockSetting.Strobe(longGroup(it, 1), longGroup(it, 2))),
            // Matches x1.6; the lookahead rejects a rate of zero.
            matchPattern(
                "x(?![0.]+$)(\\d{1,3}(?:\\.\\d{1,3})?)",
                it -> new ClockSetting.Rate(Double.parseDouble(it.group(1)))))
        .flatMap(matches -> matches.map(NodeChange.Clock::new));
  }

  private Stream<NodeChange> matchDisk() {
    return Stream.<Stream<NodeChange>>of(
            Stream.of(FileCorruption.values()).flatMap(this::matchCorruption),
            matchLabel(SimpleChange.FULL, SimpleChange.FAIL),
            matchPattern("slow (\\d{1,12})", it -> new NodeChange.SlowFsyncs(longGroup(it, 1))),
            matchPattern(
                "flip (\\S{1,200}) at (\\d{1,12}) bit ([0-7])",
                it ->
                    new NodeChange.FlippedBit(
                        it.group(1), longGroup(it, 2), (int) longGroup(it, 3))),
            matchPattern(
                "cut (\\S{1,200}) to (\\d{1,12})",
                it -> new NodeChange.TruncatedFile(it.group(1), longGroup(it, 2))))
        .flatMap(matches -> matches);
  }

  private Stream<NodeChange> matchCorruption(FileCorruption kind) {
    // Matches "flip-log by 42". With BigInteger, a seed that overflows a long does not throw.
    return matchPattern(
        kind.label() + " by (-?\\d{1,19})",
        it -> new NodeChange.Corruption(kind, new BigInteger(it.group(1)).longValue()));
  }

  private Stream<NodeChange> matchCrash() {
    return Stream.concat(
        matchLabel(
            Stream.of(CrashPoint.values()).map(NodeChange.Crash::new).toArray(NodeChange[]::new)),
        CallPoint.parse(text).map(NodeChange.AtCall::new).stream());
  }

  private Stream<NodeChange> matchLimit() {
    return Stream.concat(
        matchPattern(
            "cpu (0\\.\\d{1,3})", it -> new NodeChange.CpuLimit(new BigDecimal(it.group(1)))),
        matchPattern(
            "memory \\+(\\d{1,12}) bytes", it -> new NodeChange.MemoryLimit(longGroup(it, 1))));
  }

  private <T> Stream<T> matchPattern(String pattern, Function<Matcher, T> convert) {
    return Stream.of(Pattern.compile(pattern).matcher(text)).filter(Matcher::matches).map(convert);
  }

  private Stream<NodeChange> matchLabel(NodeChange... changes) {
    return Stream.of(changes).filter(change -> change.label().equals(text));
  }

  private static long longGroup(Matcher match, int group) {
    return Long.parseLong(match.group(group));
  }
}
