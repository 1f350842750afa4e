package minos.external;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import minos.check.Budget;
import minos.check.Checker;
import minos.check.Counterexample;
import minos.check.Verdict;
import minos.check.proof.Certificate;
import minos.history.Columns;
import minos.history.Op;
import minos.history.Operation;
import minos.history.write.JsonLines;
import tools.jackson.databind.JsonNode;

/** A checker that pipes the whole history to a user's program, and reads its verdict. */
public record ProgramChecker(String name, UserProgram program) implements Checker {

  @Override
  public Verdict check(Columns history, Budget budget) {
    try (RunningUserProgram running = program.start()) {
      String answer =
          running.exchangeWithin(budget.time(), "the history", it -> requestVerdict(history, it));
      return parseVerdict(history, answer);
    } catch (IllegalArgumentException e) { // The program failed, or its answer is malformed.
      return Verdict.unknown(name, "Not checked: " + e.getMessage() + ".");
    }
  }

  private String requestVerdict(Columns history, RunningUserProgram running) throws IOException {
    send(history, running);
    String line = running.readAnswer();
    Optional<String> extraLine = running.readLine();
    if (extraLine.isPresent()) {
      throw program.badLineError(extraLine.get(), "after its verdict; write one line");
    }
    running.awaitSuccess();
    return line;
  }

  /**
   * Writes the history on a separate thread, since a program may answer before it has read
   * everything.
   */
  private static void send(Columns history, RunningUserProgram running) {
    Thread.ofPlatform()
        .daemon()
        .start(() -> {
          try {
            history.forEachOp(op -> {
              if (!op.isByNemesis()) {
                running.writeLine(JsonLines.line(op));
              }
            });
            running.closeStdin();
          } catch (IOException e) { // The program has exited; its output shows why.
          }
        });
  }

  private Verdict parseVerdict(Columns history, String line) {
    JsonNode answer = program.parseJson(line);
    JsonNode valid = answer.path("valid");
    String reason = answer.path("reason").asString("The checker gave no reason.");
    if (valid.isBoolean()) {
      return valid.booleanValue()
          ? Verdict.valid(name)
          : invalid(history, reason, answer.path("ops"));
    }
    if ("unknown".equals(valid.stringValue(null))) {
      return Verdict.unknown(name, reason);
    }
    throw program.badLineError(line, "whose \"valid\" must be true, false or \"unknown\"");
  }

  /**
   * Builds the verdict for a violation that the program reported.
   *
   * @param opIndices the indices of the invocations or completions involved
   */
  private Verdict invalid(Columns history, String reason, JsonNode opIndices) {
    Set<Long> indices =
        opIndices
            .valueStream()
            .filter(JsonNode::isIntegralNumber)
            .map(JsonNode::longValue)
            .collect(Collectors.toSet());
    if (indices.isEmpty()) {
      return Verdict.invalid(name, reason);
    }
    List<Operation> involvedOps =
        IntStream.range(0, history.size())
            .mapToObj(history::operation)
            .filter(it ->
                indices.contains(it.invocation().index())
                    || it.completion().map(Op::index).filter(indices::contains).isPresent())
            .toList();
    if (involvedOps.isEmpty()) {
      return Verdict.invalid(name, reason);
    }
    Operation blamedOp = involvedOps.getLast();
    return Verdict.invalid(
        name,
        new Counterexample(
            blamedOp,
            /* possible= */ List.of(),
            new Certificate.InProse(/* anomalyName= */ "violation", involvedOps, reason)));
  }
}
