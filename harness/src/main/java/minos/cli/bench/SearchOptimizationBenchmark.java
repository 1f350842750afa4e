package minos.cli.bench;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import minos.check.Budget;
import minos.check.calls.CallsByObject;
import minos.check.hard.CrashedWritesGenerator;
import minos.check.hard.HardHistoryGenerator;
import minos.check.hard.HistoryShape;
import minos.check.hard.HistoryShape.Kind;
import minos.check.search.LinearizationSearch;
import minos.check.search.SearchBudget;
import minos.check.search.SearchOptimizations;
import minos.check.search.SearchResult;
import minos.cli.Console;
import minos.history.Columns;
import minos.model.CasRegister;
import minos.time.RealTime;

/** Measures the search with each of its reductions disabled. */
record SearchOptimizationBenchmark(Console console, RealTime clock) {
  private static final Duration CAP = Duration.ofSeconds(3);
  private static final long MEMORY_BYTES = 256L << 20;
  private static final double NANOS_PER_MILLI = 1e6;

  void measure() {
    Map<String, Columns> histories = new LinkedHashMap<>();
    histories.put(
        "valid", HardHistoryGenerator.of(HistoryShape.of(Kind.REGISTER, 10_000, 20).reusing(5)));
    histories.put(
        "invalid",
        HardHistoryGenerator.of(HistoryShape.of(Kind.REGISTER, 1_000, 20).reusing(5).falsified()));
    histories.put(
        "bomb",
        Columns.of(CrashedWritesGenerator.of(16, CrashedWritesGenerator.Kind.OBSERVED, false)));
    console.say(
        "milliseconds and configurations of the search with each reduction disabled (limits: "
            + CAP.toSeconds()
            + " s, "
            + (MEMORY_BYTES >> 20)
            + " MB):");
    SearchOptimizations all = SearchOptimizations.ALL;
    Map<String, SearchOptimizations> ways = new LinkedHashMap<>();
    ways.put("all on", all);
    SearchOptimizations.allButOne().forEach((name, way) -> ways.put("no " + name, way));
    ways.put("none", SearchOptimizations.NONE);
    histories.values().forEach(history -> time(history, all));
    ways.forEach((name, way) -> {
      StringBuilder line = new StringBuilder(String.format("%-28s", name));
      histories.forEach((what, history) ->
          line.append("   ").append(what).append(' ').append(time(history, way)));
      console.say(line.toString());
    });
  }

  private String time(Columns history, SearchOptimizations reductions) {
    CallsByObject.SearchInput judged = new CallsByObject(new CasRegister(), history).searchInput(0);
    SearchBudget effort =
        new SearchBudget(CAP.toNanos(), new Budget(CAP, clock::nanos), MEMORY_BYTES);
    long begin = clock.nanos();
    SearchResult finding =
        LinearizationSearch.search(judged.calls(), judged.steps(), effort, reductions);
    double millis = (clock.nanos() - begin) / NANOS_PER_MILLI;
    return String.format(
        Locale.ROOT,
        "%s%.1f (%,d)",
        finding instanceof SearchResult.Exhausted ? ">" : "",
        millis,
        effort.configurations());
  }
}
