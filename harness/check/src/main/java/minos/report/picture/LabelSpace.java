package minos.report.picture;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps track of the free space beside the bars of a chart, so that labels do not overlap. */
public final class LabelSpace {
  private record Reservation(double from, double to) {}

  private final Map<Integer, List<Reservation>> lanes = new HashMap<>();

  /** Reserves a part of a lane, so that no label is drawn there. */
  public void reserve(int lane, double from, double to) {
    lanes.computeIfAbsent(lane, any -> new ArrayList<>()).add(new Reservation(from, to));
  }

  /** Reserves a part of a lane for a label; returns false if some of it is already reserved. */
  public boolean tryReserve(int lane, double from, double to) {
    for (Reservation reservation : lanes.getOrDefault(lane, List.of())) {
      if (from < reservation.to() && to > reservation.from()) {
        return false;
      }
    }
    reserve(lane, from, to);
    return true;
  }
}
