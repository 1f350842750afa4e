package minos.model;

/**
 * A model that Minos derived from another model. It counts as built in if the original is built in.
 */
public interface DerivedModel<S> extends Model<S> {
  Model<?> baseModel();
}
