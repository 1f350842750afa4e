package minos.kv;

/** A list of strings that clients append to. */
public final class StoredList implements StoredCollection {
  private final StringSequence elements = new StringSequence();

  StoredList() {}

  /** Appends an element; the reply is {@link Reply.Amount}, the new length. */
  public record Append(String name, String element) implements Command.Change {}

  /** Reads all elements in order; the reply is {@link Reply.Values}. */
  public record Read(String name) implements StateQuery {}

  static Reply execute(Append append, NamedObjects store) {
    return store.withObjectOrCreate(
        append.name(),
        StoredList::new,
        list -> {
          list.elements.add(append.element());
          return new Reply.Amount(list.elements.size());
        });
  }

  static Reply query(Read read, NamedObjects store) {
    return store.withObjectOrDefault(
        read.name(), new StoredList(), list -> new Reply.Values(list.elements.toList()));
  }

  @Override
  public StringCollection elements() {
    return elements;
  }
}
