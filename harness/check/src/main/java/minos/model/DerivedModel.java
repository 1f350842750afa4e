package minos.model;

/** A model derived from a base model. It counts as built-in if its base does. */
public interface DerivedModel<S> extends Model<S> {
  Model<?> baseModel();

  /** By how many changes the state that a read finds may be behind. */
  default int maxChangesBehind() {
    return 0;
  }
}
