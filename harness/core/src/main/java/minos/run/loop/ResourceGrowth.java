package minos.run.loop;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.local.ResourceUse;

/** Finds memory and file descriptors that grow steadily between two restarts of a server. */
final class ResourceGrowth {
  /** In megabytes or descriptors. Caches and connections explain less. */
  private static final long GROWTH_MIN = 100;

  private static final int QUARTERS = 4;

  /** A single step, as when a server allocates its buffers, is no steady growth. */
  private static final int GROWING_QUARTERS_MIN = 3;

  private static final double QUARTER_SHARE_MIN = 0.1;

  /** A runtime such as Java's takes its heap and compiles its code in these first seconds. */
  private static final int WARM_UP_SAMPLES = 10;

  private final Map<Start, List<ResourceUse>> samplesByStart = new LinkedHashMap<>();

  private record Start(String node, long pid) {}

  /** Adds a sample; those of a node must be about a second apart. */
  void add(String node, ResourceUse sample) {
    samplesByStart
        .computeIfAbsent(new Start(node, sample.firstPid()), any -> new ArrayList<>())
        .add(sample);
  }

  /** One phrase for each resource that grew, about the first server at which it did. */
  List<String> describe() {
    return Stream.of(
            describe(
                "the memory of %s grew steadily from %,d to %,d MB",
                ResourceUse::megabytes, WARM_UP_SAMPLES),
            describe(
                "the file descriptors of %s grew steadily from %,d to %,d",
                ResourceUse::descriptors, /* skippedSamples= */ 0))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> describe(
      String phrase, ToLongFunction<ResourceUse> resource, int skippedSamples) {
    for (Map.Entry<Start, List<ResourceUse>> samples : samplesByStart.entrySet()) {
      long[] amounts =
          samples.getValue().stream().skip(skippedSamples).mapToLong(resource).toArray();
      if (amounts.length > 0 && growsSteadily(amounts)) {
        return Optional.of(
            String.format(
                Locale.ROOT,
                phrase,
                samples.getKey().node(),
                amounts[0],
                amounts[amounts.length - 1]));
      }
    }
    return Optional.empty();
  }

  private static boolean growsSteadily(long[] amounts) {
    int last = amounts.length - 1;
    long growth = amounts[last] - amounts[0];
    long growingQuarters =
        IntStream.range(0, QUARTERS)
            .mapToLong(quarter ->
                amounts[(quarter + 1) * last / QUARTERS] - amounts[quarter * last / QUARTERS])
            .filter(step -> step >= QUARTER_SHARE_MIN * growth)
            .count();
    boolean hasDoubled = growth >= amounts[0];
    return growth >= GROWTH_MIN && hasDoubled && growingQuarters >= GROWING_QUARTERS_MIN;
  }
}
