package minos.kv;

import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;

/** A 64-bit counter that starts at 0 and wraps around. */
public final class StoredCounter implements StoredObject {
  private long sum;

  StoredCounter() {}

  /** Adds to the counter; the reply is {@link Reply.Amount}, the new value. */
  public record Add(String name, long amount) implements Command.Change {}

  /** Reads the counter; the reply is {@link Reply.Amount}. */
  public record Read(String name) implements StateQuery {}

  static Reply execute(Add add, NamedObjects store) {
    return store.withObjectOrCreate(
        add.name(),
        StoredCounter::new,
        counter -> {
          counter.sum += add.amount();
          return new Reply.Amount(counter.sum);
        });
  }

  static Reply query(Read read, NamedObjects store) {
    return store.withObjectOrDefault(
        read.name(), new StoredCounter(), counter -> new Reply.Amount(counter.sum));
  }

  @Override
  public void encode(Encoder to) {
    to.varint(sum);
  }

  static StoredCounter decode(Decoder from) throws MalformedBytesException {
    StoredCounter counter = new StoredCounter();
    counter.sum = from.varint();
    return counter;
  }
}
