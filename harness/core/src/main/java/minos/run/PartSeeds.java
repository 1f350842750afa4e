package minos.run;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;
import minos.text.Labelled;

/**
 * Separate seeds for faults, operations and network, so that one can vary while the others stay
 * fixed.
 *
 * @param values the overrides; missing parts use the run's seed
 */
public record PartSeeds(Map<Part, Long> values) {
  public static final PartSeeds NONE = new PartSeeds(Map.of());

  /** A part of a run that depends on the random seed. */
  public enum Part implements Labelled {
    /** Times and targets of the faults. */
    FAULTS,
    /** Operations of the clients, and when they begin. */
    OPERATIONS,
    /** Network, disks and servers of a simulated cluster. */
    NETWORK
  }

  public PartSeeds {
    Map<Part, Long> sorted = new EnumMap<>(Part.class);
    sorted.putAll(values);
    values = Collections.unmodifiableMap(sorted);
  }

  /** A copy with another seed for a part. */
  public PartSeeds with(Part part, long seed) {
    Map<Part, Long> changed = new EnumMap<>(Part.class);
    changed.putAll(values);
    changed.put(part, seed);
    return new PartSeeds(changed);
  }

  /** The seeds in the form that users write: {@code faults=17,network=3}. */
  public String label() {
    return values.entrySet().stream()
        .map(each -> each.getKey().label() + "=" + each.getValue())
        .collect(Collectors.joining(","));
  }
}
