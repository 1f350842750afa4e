package minos.report.picture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps track of the free space beside the bars of a chart, so that labels do not overlap. */
public final class LabelSpace {
  private record Taken(double from, double to) {}

  private final Map<Integer, List<Taken>> lanes = new HashMap<>();

  /** Reserves a part of a lane, so that no label is drawn there. */
  public void block(int lane, double from, double to) {
    lanes.computeIfAbsent(lane, any -> new ArrayList<>()).add(new Taken(from, to));
  }

  /** Reserves a part of a lane for a label; returns false if some of it is already reserved. */
  public boolean take(int lane, double from, double to) {
    for (Taken taken : lanes.getOrDefault(lane, List.of())) {
      if (from < taken.to() && to > taken.from()) {
        return false;
      }
    }
    block(lane, from, to);
    return true;
  }
}
