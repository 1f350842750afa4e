package minos.model;

/** A model that Minos has made from another one, and which is built in if that one is. */
public interface DerivedModel<S> extends Model<S> {
  Model<?> model();
}
