package minos.check.proof;

import static minos.check.proof.CertificateCheck.unless;

import java.util.List;
import java.util.Optional;
import minos.history.Operation;
import minos.model.Stack;

/** Checks certificates about stacks onto which no value is pushed twice. */
record StackCertificateCheck(OperationEffects contents, List<Operation> history) {

  Optional<String> check(Certificate.PoppedFromBelow it) {
    CertainPresence stay = new CertainPresence(contents, history);
    if (!(contents.model() instanceof Stack)
        || it.pushes().isEmpty()
        || !it.pushes().stream().allMatch(push -> push.isOk() && stay.isOnlyPut(push))) {
      return Optional.of("The values may have been pushed by other operations.");
    }
    long from = it.pushes().stream().mapToLong(RealTimeOrder::ended).min().orElseThrow();
    long to = it.pushes().stream().mapToLong(stay::end).max().orElseThrow();
    if (!stay.covers(it.pushes(), from, to)) {
      return Optional.of("The stack may have been empty for a moment.");
    }
    return unless(
        it.pushes().stream()
            .noneMatch(push ->
                RealTimeOrder.began(push) < from
                    && stay.taker(CertainPresence.value(push))
                        .map(pop -> RealTimeOrder.ended(pop) > to)
                        .orElse(true)),
        "One of the values may have been at the bottom all the time.");
  }
}
