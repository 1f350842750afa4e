package minos.results.logs;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import minos.cluster.Traced;
import minos.history.History;
import minos.history.Op;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.results.RunInfo;
import minos.run.RunResult;
import minos.text.KeywordFilter;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Finds out which node was leader when. Uses the first of these sources that has such events: the
 * nodes' {@code events.jsonl}, the leaders that the run recorded in its history, or the text of the
 * nodes' logs.
 */
public final class LeadershipReader {
  /** Matches events with which a node begins or ends its leadership. */
  private static final Pattern LEADERSHIP_EVENT =
      Pattern.compile("\"event\":\"(?:election-won|stepped-down|started)\"");

  /**
   * Matches log lines in which a node says that it now leads: {@code became leader}, {@code
   * entering leader state}.
   */
  private static final Pattern BECAME_LEADER =
      Pattern.compile(
          "(?i)\\b(?:became|becoming|becomes?|entering|i am|i'm|i am now|elected"
              + " as|(?:was|been|got) elected|promoted to|(?:transition|chang|switch|convert)\\w*"
              + " (?:\\w+ ){0,3}to) (?:the |a )?leader\\b|(?:->|=>|→) ?leader\\b|\\bwon (?:the |an"
              + " )?election\\b|\\belection won\\b|\\belected leader\\b(?! *:? *\\w*\\d)(?!"
              + " \\p{XDigit}{8})|\\b(?:acquired|gained|assumed|took)"
              + " leadership\\b|\\bonLeaderStart\\b|(?-i:\\bLEADING - LEADER ELECTION)");

  /** Matches {@code became follower}, {@code stepping down} or {@code lost leadership}. */
  private static final Pattern STEPPED_DOWN =
      Pattern.compile(
          "(?i)\\b(?:became|becoming|becomes?|entering|(?:transition|chang|switch|convert)\\w*"
              + " (?:\\w+ ){0,3}to) (?:the |a )?(?:follower|candidate)\\b"
              + "|(?:->|=>|→) ?(?:follower|candidate)\\b|\\bstep(?:ped|ping|s)?[ -]?down\\b"
              + "|\\bno longer (?:the |a )?leader\\b|\\blost (?:the )?leadership\\b"
              + "|\\bonLeaderStop\\b|(?-i:\\bFOLLOWING - LEADER ELECTION)");

  /**
   * A fast prefilter for the slow patterns {@link #BECAME_LEADER} and {@link #STEPPED_DOWN}; has no
   * false negatives.
   */
  private static final Predicate<String> PREFILTER =
      new KeywordFilter("leader", "election", "follower", "candidate", "down")
          .and(
              new KeywordFilter(
                  "became",
                  "becom",
                  "entering",
                  "i am",
                  "i'm",
                  "elected",
                  "promoted",
                  "leadership",
                  "onleader",
                  "election took",
                  "transition",
                  "chang",
                  "switch",
                  "convert",
                  "->",
                  "=>",
                  "→ ",
                  "→l",
                  "→f",
                  "→c",
                  "won",
                  "step",
                  "longer",
                  "lost"));

  /** Matches {@code term 7} or {@code Term: 7}. */
  private static final Pattern TERM = Pattern.compile("(?i)\\bterm\\W{0,3}(\\d{1,15})\\b");

  private static final long UNKNOWN_TERM = 0;

  private LeadershipReader() {}

  /**
   * The events of a run that begin or end a leadership, as in {@code events.jsonl}; empty if no
   * source reports them.
   */
  public static List<Traced> read(RunFolder folder, RunInfo info, History history)
      throws FileAccessException {
    NodeLogs logs = NodeLogs.of(folder, info, history);
    List<Traced> events =
        logs.events(
            line -> LEADERSHIP_EVENT.matcher(line).find(), /* eventFilter= */ event -> true);
    if (events.isEmpty()) {
      events = fromHistory(history);
    }
    return events.isEmpty() ? fromLogs(logs) : events;
  }

  private static List<Traced> fromHistory(History history) {
    List<Traced> events = new ArrayList<>();
    Collection<Object> previousLeaders = new TreeSet<>();
    for (Op op : history.ops()) {
      if (op.isByNemesis() && op.f().equals(Op.LEADERS) && op.value() instanceof List<?> leaders) {
        for (Object node : previousLeaders) {
          if (!leaders.contains(node)) {
            events.add(event(op.time(), String.valueOf(node), "stepped-down", UNKNOWN_TERM));
          }
        }
        for (Object node : leaders) {
          if (!previousLeaders.contains(node)) {
            events.add(
                event(op.time(), String.valueOf(node), "leads", termAt(leaders.indexOf(node), op)));
          }
        }
        previousLeaders = new TreeSet<>(leaders);
      }
    }
    return events;
  }

  private static long termAt(int position, Op leaders) {
    return leaders.extra().get(RunResult.LeaderChange.TERMS_FIELD) instanceof List<?> terms
            && position < terms.size()
            && terms.get(position) instanceof Number term
        ? term.longValue()
        : UNKNOWN_TERM;
  }

  private static List<Traced> fromLogs(NodeLogs logs) throws FileAccessException {
    List<String> nodes = logs.info().test().nodeNames();
    List<Traced> events = new ArrayList<>();
    NodeLogs.Selection selection =
        new NodeLogs.Selection(PREFILTER, line -> isOwnRoleChange(line, nodes));
    for (NodeLogs.Line line : logs.lines(selection)) {
      Matcher term = TERM.matcher(line.text());
      events.add(
          event(
              line.nanos(),
              line.node(),
              BECAME_LEADER.matcher(line.text()).find() ? "leads" : "stepped-down",
              term.find() ? Long.parseLong(term.group(1)) : UNKNOWN_TERM));
    }
    return events;
  }

  /** Whether a line reports a role change and names no other node. */
  private static boolean isOwnRoleChange(NodeLogs.Line line, List<String> nodes) {
    String text = line.text();
    return (BECAME_LEADER.matcher(text).find() || STEPPED_DOWN.matcher(text).find())
        && nodes.stream()
            .filter(node -> !node.equals(line.node()))
            .noneMatch(node -> Pattern.compile("\\b" + node + "\\b").matcher(text).find());
  }

  private static Traced event(long nanos, String node, String event, long term) {
    var json = JsonNodeFactory.instance.objectNode().put("event", event).put("term", term);
    return new Traced.Noted(nanos, node, json.toString());
  }
}
