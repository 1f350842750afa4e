package minos.run;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import minos.cluster.ErrorPath;
import minos.cluster.SeenErrorPath;
import minos.text.Labelled;

/** The error paths of a store, and which of them one or more runs have tried. */
public record ErrorPathTable(SortedMap<ErrorPath, State> states) {
  public static final ErrorPathTable EMPTY = new ErrorPathTable(new TreeMap<>());

  /** If two nodes or runs disagree about a path, the later constant holds. */
  public enum State implements Labelled {
    /** The call was made only before the first client, when there was nothing to lose. */
    FIRST_START_ONLY,
    UNTRIED,
    /** The call did not come again while a fault waited, neither under load nor in a restart. */
    NOT_REACHED,
    /** A fault took the path, and clients could have seen its effect. */
    TRIED
  }

  public ErrorPathTable {
    states = Collections.unmodifiableSortedMap(new TreeMap<>(states));
  }

  public static ErrorPathTable of(Stream<SeenErrorPath> seen, Collection<ErrorPath> tried) {
    SortedMap<ErrorPath, State> states = new TreeMap<>();
    seen.forEach(it -> states.merge(it.path(), stateUnlessTried(it), ErrorPathTable::later));
    tried.forEach(path -> states.put(path, State.TRIED));
    return new ErrorPathTable(states);
  }

  private static State stateUnlessTried(SeenErrorPath seen) {
    if (seen.occasion() == SeenErrorPath.Occasion.FIRST_START) {
      return State.FIRST_START_ONLY;
    }
    return seen.isOutOfReach() ? State.NOT_REACHED : State.UNTRIED;
  }

  public ErrorPathTable plus(ErrorPathTable other) {
    SortedMap<ErrorPath, State> merged = new TreeMap<>(states);
    other.states.forEach((path, state) -> merged.merge(path, state, ErrorPathTable::later));
    return new ErrorPathTable(merged);
  }

  /** The part of this table that would change the other one. */
  public ErrorPathTable newBeside(ErrorPathTable known) {
    SortedMap<ErrorPath, State> news = new TreeMap<>(known.plus(this).states);
    news.entrySet().removeAll(known.states.entrySet());
    return new ErrorPathTable(news);
  }

  public ErrorPathTable only(State state) {
    SortedMap<ErrorPath, State> part = new TreeMap<>(states);
    part.values().removeIf(it -> it != state);
    return new ErrorPathTable(part);
  }

  private static State later(State one, State other) {
    return Collections.max(List.of(one, other));
  }

  /** The stored form: for each point, the label of each answer and of its state. */
  public Map<String, Map<String, String>> labels() {
    Map<String, Map<String, String>> byPoint = new LinkedHashMap<>();
    states.forEach((path, state) ->
        byPoint
            .computeIfAbsent(path.point(), any -> new LinkedHashMap<>())
            .put(path.answer().label(), state.label()));
    return byPoint;
  }

  /** Reads {@link #labels}; leaves out what a later version may have added. */
  public static ErrorPathTable ofLabels(Map<String, Map<String, String>> labels) {
    SortedMap<ErrorPath, State> states = new TreeMap<>();
    labels.forEach((point, byAnswer) -> {
      for (ErrorPath.Answer answer : ErrorPath.Answer.values()) {
        Labelled.find(State.values(), byAnswer.getOrDefault(answer.label(), ""))
            .ifPresent(state -> states.put(new ErrorPath(point, answer), state));
      }
    });
    return new ErrorPathTable(states);
  }

  /** Such as {@code 61 of 78, and 4 not reached}. */
  public String summary() {
    int tried = count(State.TRIED);
    int notReached = count(State.NOT_REACHED);
    return "%d of %d".formatted(tried, tried + count(State.UNTRIED))
        + (notReached == 0 ? "" : ", and " + notReached + " not reached");
  }

  private int count(State state) {
    return Collections.frequency(states.values(), state);
  }
}
