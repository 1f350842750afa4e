package minos.kv;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import org.jspecify.annotations.Nullable;

/**
 * A FIFO queue. It is created under a label (its object name) and accessed by id. Ids count from 1,
 * and queues are never removed.
 */
public final class StoredQueue implements StoredCollection {
  private static final long NO_ID = 0;

  private final long id;
  private final String label;
  private final StringSequence elements = new StringSequence();

  private StoredQueue(long id, String label) {
    this.id = id;
    this.label = label;
  }

  /** A change of a queue. */
  public sealed interface Change extends Command.Change {}

  /**
   * Creates a queue if there is none with this label; the reply is {@link Reply.QueueId} in both
   * cases.
   */
  public record Create(String label) implements Change {}

  /** Appends an element; the reply is {@link Reply.Done}. */
  public record Push(long id, String element) implements Change {}

  /** Removes the oldest element; the reply is {@link Reply.Value}, empty if there is none. */
  public record Pop(long id) implements Change {}

  /** A query of a queue. */
  public sealed interface Query extends minos.kv.StateQuery {}

  /** Finds the id of a queue by its label; the reply is {@link Reply.QueueId}. */
  public record IdOf(String label) implements Query {}

  /** Reads the oldest element without removing it; the reply is {@link Reply.Value}. */
  public record Top(long id) implements Query {}

  /** Counts the elements; the reply is {@link Reply.Amount}. */
  public record Size(long id) implements Query {}

  static Reply execute(Change change, NamedObjects store) {
    return switch (change) {
      case Create(String label) ->
          store.withObjectOrCreate(
              label,
              () -> store.queues().createNext(label),
              queue -> {
                store.queues().addIfNew(queue);
                return queue.idReply();
              });
      case Push(long id, String element) ->
          store.queues().withQueue(id, queue -> queue.push(element));
      case Pop(long id) -> store.queues().withQueue(id, queue -> valueReply(queue.elements.poll()));
    };
  }

  static Reply query(Query query, NamedObjects store) {
    return switch (query) {
      case IdOf(String label) ->
          store.withObjectOrDefault(label, new StoredQueue(NO_ID, label), StoredQueue::idReply);
      case Top(long id) -> store.queues().withQueue(id, queue -> valueReply(queue.elements.peek()));
      case Size(long id) ->
          store.queues().withQueue(id, queue -> new Reply.Amount(queue.elements.size()));
    };
  }

  private static Reply valueReply(@Nullable String element) {
    return new Reply.Value(Optional.ofNullable(element));
  }

  private Reply push(String element) {
    elements.add(element);
    return new Reply.Done();
  }

  private Reply idReply() {
    return new Reply.QueueId(id == NO_ID ? OptionalLong.empty() : OptionalLong.of(id));
  }

  @Override
  public void encodeHeader(Encoder to) {
    to.varint(id);
  }

  @Override
  public StringCollection elements() {
    return elements;
  }

  static StoredQueue decodeHeader(String label, Decoder from) throws MalformedBytesException {
    return new StoredQueue(from.varint(), label);
  }

  /** All queues, by id. */
  static final class QueuesById {
    private final List<StoredQueue> queues = new ArrayList<>();

    /** Creates a queue with the next id, without reserving the id; {@link #addIfNew} does that. */
    private StoredQueue createNext(String label) {
      return new StoredQueue(queues.size() + 1L, label);
    }

    private void addIfNew(StoredQueue queue) {
      boolean isNew = queue.id > queues.size();
      if (isNew) {
        queues.add(queue);
      }
    }

    /** The label of a queue; empty if no queue has this id. */
    Optional<String> labelOf(long id) {
      return find(id).map(queue -> queue.label);
    }

    private Optional<StoredQueue> find(long id) {
      return id < 1 || id > queues.size()
          ? Optional.empty()
          : Optional.of(queues.get((int) id - 1));
    }

    /** Adds the queues of a snapshot, in any order. */
    void restore(List<StoredQueue> restored) throws MalformedBytesException {
      restored.stream().sorted(Comparator.comparingLong(queue -> queue.id)).forEach(queues::add);
      for (int i = 0; i < queues.size(); i++) {
        if (queues.get(i).id != i + 1) {
          throw new MalformedBytesException(
              "a queue has number " + queues.get(i).id + ", expected " + (i + 1));
        }
      }
    }

    private Reply withQueue(long id, Function<StoredQueue, Reply> operation) {
      return find(id).map(operation).orElseGet(() -> new Reply.NoQueue(id));
    }
  }
}
