package minos.suite;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Merges the reports of shards into one. */
public final class ShardMerger {
  private ShardMerger() {}

  /**
   * Merges the reports into one with the cases of all shards. A missing or unfinished shard becomes
   * a finding, since cases that did not run have not passed.
   *
   * @param parts in any order, at least one
   * @throws IllegalArgumentException if they are not shards of the same suite
   */
  public static SuiteReport merge(List<SuiteReport> parts) {
    Map<Integer, SuiteReport> byIndex = new HashMap<>();
    SuiteReport one = parts.getFirst();
    int count = shard(one).count();
    for (SuiteReport part : parts) {
      if (!part.request().digest().equals(one.request().digest()) || shard(part).count() != count) {
        throw new IllegalArgumentException(
            "%s and %s are not shards of the same suite; run all shards with the same file and options"
                .formatted(named(one), named(part)));
      }
      if (Stream.of(one, part).flatMap(it -> it.tracked().commit().stream()).distinct().count()
          > 1) {
        throw new IllegalArgumentException(
            "%s and %s have tested different commits; run all shards on the same one"
                .formatted(named(one), named(part)));
      }
      if (byIndex.put(shard(part).index(), part) != null) {
        throw new IllegalArgumentException(named(part) + " is given twice; name each shard once");
      }
    }
    List<String> findings = new ArrayList<>();
    List<CaseReport> cases = new ArrayList<>();
    for (int index = 1; index <= count; index++) {
      SuiteReport part = byIndex.get(index);
      if (part == null) {
        findings.add("Shard " + index + "/" + count + " is missing.");
        continue;
      }
      if (!part.complete()) {
        findings.add("Shard " + index + "/" + count + " did not finish.");
      }
      part.findings().stream()
          .filter(each -> !findings.contains(each) && !part.shortfall().contains(each))
          .forEach(findings::add);
      cases.addAll(part.cases());
    }
    SuiteReport merged = merged(one, parts, findings, cases);
    findings.addAll(merged.shortfall());
    return merged;
  }

  private static SuiteReport merged(
      SuiteReport one, List<SuiteReport> parts, List<String> findings, List<CaseReport> cases) {
    return new SuiteReport(
        one.request().withoutShard(),
        parts.stream().map(SuiteReport::started).min(Comparator.naturalOrder()).orElse(Instant.MIN),
        parts.stream().map(SuiteReport::wall).max(Comparator.naturalOrder()).orElse(Duration.ZERO),
        true,
        one.versions(),
        findings,
        cases,
        one.tracked());
  }

  private static SuiteShard shard(SuiteReport part) {
    return part.request().shard().orElse(new SuiteShard(1, 1));
  }

  private static String named(SuiteReport part) {
    return part.request().suite()
        + part.request().shard().map(shard -> " " + shard.label()).orElse("");
  }
}
