package minos.suite.finding;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minos.fault.FaultGroups;
import minos.run.ErrorPathTable;

/**
 * The valid runs of a store in one suite run. Used to find the last good commit when a bug appears
 * later.
 *
 * @param countsByFaultGroup for each {@linkplain FaultGroups fault group}, the number of runs with
 *     it or a stronger one; a power loss also counts as a kill
 * @param countsBySituation how often the runs reached each {@link minos.fault.Situation}, by its
 *     label
 * @param errorPaths those that any run of that night has tried, as {@link ErrorPathTable#labels}
 */
public record PassedRuns(
    @JsonUnwrapped Night night,
    String store,
    @JsonProperty("passed") int total,
    @JsonProperty("passedWith") Map<String, Integer> countsByFaultGroup,
    @JsonProperty("reached") @JsonInclude(NON_EMPTY) Map<String, Integer> countsBySituation,
    @JsonInclude(NON_EMPTY) Map<String, Map<String, String>> errorPaths) {

  /**
   * Counts the valid runs of a night.
   *
   * @param runs the fault groups of each run
   */
  public static PassedRuns of(Night night, String store, List<List<String>> runs) {
    Map<String, Integer> counts = new TreeMap<>();
    for (List<String> groups : runs) {
      groups.stream()
          .flatMap(group -> FaultGroups.selfAndWeaker(group).stream())
          .distinct()
          .forEach(group -> counts.merge(group, 1, Integer::sum));
    }
    return new PassedRuns(
        night,
        store,
        runs.size(),
        counts,
        /* countsBySituation= */ Map.of(),
        /* errorPaths= */ Map.of());
  }

  public PassedRuns withReached(Map<String, Integer> counts, ErrorPathTable table) {
    return new PassedRuns(
        night,
        store,
        total,
        countsByFaultGroup,
        counts,
        table.only(ErrorPathTable.State.TRIED).labels());
  }

  /** The lowest run count among these fault groups; the number of all runs for an empty list. */
  public int countWithFaults(List<String> groups) {
    return groups.stream()
        .mapToInt(group -> countsByFaultGroup.getOrDefault(group, 0))
        .min()
        .orElse(total);
  }
}
