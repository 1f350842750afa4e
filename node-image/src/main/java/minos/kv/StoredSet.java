package minos.kv;

/** A set of strings. */
public final class StoredSet implements StoredCollection {
  private final SortedStringSet elements = new SortedStringSet();

  StoredSet() {}

  /** A change of a set. */
  public sealed interface Change extends Command.Change {}

  /** Adds an element; the reply is {@link Reply.Changed}. */
  public record Add(String name, String element) implements Change {}

  /** Removes an element; the reply is {@link Reply.Changed}. */
  public record Remove(String name, String element) implements Change {}

  /** A query of a set. */
  public sealed interface Query extends minos.kv.StateQuery {}

  /** Whether an element is in the set; the reply is {@link Reply.Found}. */
  public record Contains(String name, String element) implements Query {}

  /** Reads all elements, sorted by UTF-16 code units; the reply is {@link Reply.Values}. */
  public record Read(String name) implements Query {}

  static Reply execute(Change change, NamedObjects store) {
    return switch (change) {
      case Add(String name, String element) ->
          store.withObjectOrCreate(
              name, StoredSet::new, set -> new Reply.Changed(set.elements.add(element)));
      case Remove(String name, String element) ->
          store.withObjectOrDefault(
              name, new StoredSet(), set -> new Reply.Changed(set.elements.remove(element)));
    };
  }

  static Reply query(Query query, NamedObjects store) {
    return switch (query) {
      case Contains(String name, String element) ->
          store.withObjectOrDefault(
              name, new StoredSet(), set -> new Reply.Found(set.elements.contains(element)));
      case Read(String name) ->
          store.withObjectOrDefault(
              name, new StoredSet(), set -> new Reply.Values(set.elements.toList()));
    };
  }

  @Override
  public StringCollection elements() {
    return elements;
  }
}
