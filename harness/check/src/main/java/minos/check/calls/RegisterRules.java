package minos.check.calls;

import java.util.List;
import java.util.Optional;
import minos.history.Columns;
import minos.model.KeyValue;
import minos.model.Model;
import minos.model.OldValueStore;
import minos.model.OneValue;
import minos.model.OneValue.Deed;

/**
 * How the operations of a history read and write an object that holds one value.
 *
 * @param effects for the id of each operation name, what it does; empty if that is unknown
 * @param returningOld the update that returns the value it replaced, and so acts like a
 *     compare-and-set
 */
record RegisterRules(OneValue model, List<Optional<Deed>> effects, Optional<Deed> returningOld) {

  /** Empty for a model whose objects hold more than one value. */
  static Optional<RegisterRules> of(Model<?> model, Columns columns) {
    return switch (model) {
      case OneValue register -> Optional.of(of(register, Optional.empty(), columns));
      case OldValueStore store ->
          Optional.of(
              of(
                  new KeyValue(store.initial().orElse(null)),
                  Optional.of(store.updateKind()),
                  columns));
      default -> Optional.empty();
    };
  }

  private static RegisterRules of(OneValue model, Optional<Deed> returningOld, Columns columns) {
    // Only in the expected value of a compare-and-set does an OldValueStore tell "" from nil.
    List<Optional<Deed>> effects =
        columns.operationNames().stream()
            .map(f -> model.deed(f).filter(it -> it != Deed.SWAP || returningOld.isEmpty()))
            .toList();
    return new RegisterRules(model, effects, returningOld);
  }

  Optional<Deed> effectOf(Calls calls, int call) {
    return effects.get(calls.columns().f(calls.op()[call]));
  }

  boolean returnsOldValue(Calls calls, int call) {
    return returningOld.isPresent()
        && returningOld.equals(effectOf(calls, call))
        && !calls.isCrashed(call);
  }

  boolean isEmptyStringNil() {
    return returningOld.isPresent();
  }

  boolean isCrashedRead(Columns columns, int op) {
    return !columns.isOk(op) && effects.get(columns.f(op)).orElse(null) == Deed.READ;
  }
}
