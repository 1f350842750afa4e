package minos.check.aggregate;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import minos.check.proof.Reason;

/**
 * Checks a broadcast in the form of a stream, as in Jepsen's test of NATS: {@code publish} appends
 * a message, and {@code fetch} returns the next ones. Each process that fetches must get every
 * message. Messages may be delivered again.
 */
final class StreamCheck {
  private final ObjectHistory history;
  private final CheckFindings findings;
  private final Map<Object, Integer> publishes = new LinkedHashMap<>();
  private final Set<Integer> delivered = new HashSet<>();

  private StreamCheck(ObjectHistory history) {
    this.history = history;
    findings = new CheckFindings(history);
  }

  static CheckFindings run(ObjectHistory history) {
    history.requireSupportedOperations("a stream", List.of("publish", "fetch"));
    if (history.columns().keys() > 1) {
      throw new IllegalArgumentException(
          "the history has several keys; check one stream at a time");
    }
    StreamCheck check = new StreamCheck(history);
    history
        .operationsNamed("publish")
        .forEach(publish -> {
          if (check.publishes.put(history.nonNullArgument(publish), publish) != null) {
            throw history.badInput(publish, "a message is published again; publish each only once");
          }
        });
    if (history.okOperationsInCompletionOrder("fetch").stream().allMatch(check::hasOnlyPublished)) {
      check.checkConsumers();
    }
    check.findings.addNote(
        "The order of messages and duplicates are not checked: a stream may deliver again.");
    return check.findings;
  }

  private List<?> messages(int fetch) {
    return history.isOk(fetch) ? history.resultElements(fetch) : List.of();
  }

  private boolean hasOnlyPublished(int fetch) {
    for (Object message : messages(fetch)) {
      Integer publish = publishes.get(message);
      if (publish == null || history.isFailed(publish) || history.precedes(fetch, publish)) {
        findings.report("%s got %s, which nobody had published.", history.describe(fetch), message);
        return false;
      }
      delivered.add(publish);
    }
    return true;
  }

  private void checkConsumers() {
    List<Integer> due =
        publishes.values().stream()
            .filter(it -> history.isOk(it) || delivered.contains(it))
            .toList();
    int firstCrash =
        history
            .operationsNamed("fetch")
            .filter(history::isUnknown)
            .findFirst()
            .orElse(Integer.MAX_VALUE);
    Map<Integer, List<Integer>> fetchesByProcess =
        history
            .operationsNamed("fetch")
            .boxed()
            .collect(
                Collectors.groupingBy(
                    history.columns()::process, TreeMap::new, Collectors.toList()));
    // The successor of a crashed process may go on where that one stopped.
    fetchesByProcess
        .values()
        .forEach(fetches ->
            checkConsumer(fetches, due, /* mayResume= */ fetches.getFirst() > firstCrash));
    List<Integer> undelivered = due.stream().filter(it -> !delivered.contains(it)).toList();
    if (due.isEmpty()) {
      findings.addDoubt("Not checked: no message was acknowledged or fetched.");
    } else if (!undelivered.isEmpty()) {
      findings.addDoubt("Nobody fetched " + summarize(undelivered) + ".");
    }
  }

  private void checkConsumer(List<Integer> fetches, List<Integer> due, boolean mayResume) {
    NavigableMap<Integer, Integer> fetchByPublish = new TreeMap<>();
    for (int fetch : fetches) {
      messages(fetch)
          .forEach(
              it -> fetchByPublish.putIfAbsent(Objects.requireNonNull(publishes.get(it)), fetch));
    }
    int begin =
        mayResume
            ? fetchByPublish.keySet().stream()
                .filter(history::isOk)
                .mapToInt(history::completedAt)
                .min()
                .orElse(Integer.MAX_VALUE)
            : -1;
    List<Integer> missing =
        due.stream()
            .filter(it -> !fetchByPublish.containsKey(it) && history.invokedAt(it) > begin)
            .toList();
    Map.Entry<Integer, Integer> latest = fetchByPublish.lastEntry();
    int end = latest == null ? -1 : history.invokedAt(latest.getKey());
    List<Integer> skipped =
        missing.stream().filter(it -> history.isOk(it) && history.completedAt(it) < end).toList();
    if (latest != null && !skipped.isEmpty()) {
      findings.addViolation(
          Reason.format(
              "%s got %s, but that process never got %s, acknowledged earlier.%s",
              history.describe(latest.getValue()),
              history.argument(latest.getKey()),
              summarize(skipped),
              delivered.containsAll(skipped)
                  ? " If consumers share the messages, use --fields"
                      + " enqueue=publish,drain=fetch."
                  : ""),
          latest.getValue(),
          skipped.getFirst(),
          latest.getKey());
    } else if (!missing.isEmpty() && !history.isUnknown(fetches.getLast())) {
      findings.addDoubt(
          Reason.format(
              "After %s, that process still lacked %s, which may be lost or late.",
              history.describe(fetches.getLast()), summarize(missing)));
    }
  }

  private String summarize(List<Integer> some) {
    return ObjectHistory.summarize(some.stream().map(history::nonNullArgument).toList());
  }
}
