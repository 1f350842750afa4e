package minos.recorded;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The model or aggregate check for a history, and how it was chosen.
 *
 * @param initial the initial value of the history's objects
 */
public record AssumedModel(String name, @Nullable Object initial, Source source) {
  /** The model name for transactional histories. */
  public static final String TRANSACTIONS = "transactions";

  /** How the model was chosen. */
  public enum Source {
    /** The user chose it. */
    ASKED,
    /** The operations fit the model. */
    OPERATIONS,
    /** The operations match a workload that has an aggregate check. */
    WORKLOAD,
    /** The isolation level comes from Jepsen's log. */
    JEPSEN,
    /** It comes from the {@code run.json} of a Minos run. */
    RUN;

    public String label() {
      Source reportedAs = this == WORKLOAD ? OPERATIONS : this;
      return reportedAs.name().toLowerCase(Locale.ROOT);
    }
  }

  public String label() {
    return switch (source) {
      case ASKED -> name + initialNote();
      case OPERATIONS, WORKLOAD ->
          "%s%s (inferred from the operations, change with %s)"
              .formatted(name, initialNote(), option());
      case JEPSEN -> name + " (level from jepsen.log, change with --consistency)";
      case RUN -> name + " (from run.json)";
    };
  }

  /** The option with which the user can choose another model or check. */
  public String option() {
    if (name.equals(TRANSACTIONS)) {
      return "--consistency";
    }
    return source == Source.WORKLOAD ? "--checks" : "--model";
  }

  private String initialNote() {
    return "".equals(initial) ? ", initially the empty string" : "";
  }
}
