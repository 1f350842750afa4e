package minos.kv;

import java.util.List;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.kv.Command.Change;

/**
 * Encodes changes of objects. The number of a kind never changes its meaning, so that logs of older
 * versions can be read.
 */
final class ChangeCodec {
  private static final int PUT = 1;
  private static final int COMPARE_AND_SET = 2;
  private static final int DELETE = 3;
  private static final int COUNTER_ADD = 4;
  private static final int SET_ADD = 5;
  private static final int SET_REMOVE = 6;
  private static final int LIST_APPEND = 7;
  private static final int QUEUE_CREATE = 8;
  private static final int QUEUE_PUSH = 9;
  private static final int QUEUE_POP = 10;
  private static final int LOCK_ACQUIRE = 11;
  private static final int LOCK_RELEASE = 12;
  private static final int TRANSACTION = 13;

  private static final int STEP_APPEND = 1;
  private static final int STEP_READ = 2;

  private ChangeCodec() {}

  static void encode(Change change, Encoder to) {
    switch (change) {
      case Change.Put(String key, String value) -> to.octet(PUT).text(key).text(value);
      case Change.CompareAndSet(String key, String expected, String value) ->
          to.octet(COMPARE_AND_SET).text(key).text(expected).text(value);
      case Change.Delete(String key) -> to.octet(DELETE).text(key);
      case StoredCounter.Add(String name, long amount) ->
          to.octet(COUNTER_ADD).text(name).varint(amount);
      case StoredSet.Add(String name, String element) -> to.octet(SET_ADD).text(name).text(element);
      case StoredSet.Remove(String name, String element) ->
          to.octet(SET_REMOVE).text(name).text(element);
      case StoredList.Append(String name, String element) ->
          to.octet(LIST_APPEND).text(name).text(element);
      case StoredQueue.Create(String label) -> to.octet(QUEUE_CREATE).text(label);
      case StoredQueue.Push(long id, String element) ->
          to.octet(QUEUE_PUSH).varint(id).text(element);
      case StoredQueue.Pop(long id) -> to.octet(QUEUE_POP).varint(id);
      case StoredLock.Acquire(String name, String owner) ->
          to.octet(LOCK_ACQUIRE).text(name).text(owner);
      case StoredLock.Release(String name, String owner) ->
          to.octet(LOCK_RELEASE).text(name).text(owner);
      case ListTransaction(List<ListTransaction.Step> steps) ->
          to.octet(TRANSACTION).list(steps, step -> encode(step, to));
    }
  }

  private static void encode(ListTransaction.Step step, Encoder to) {
    switch (step) {
      case ListTransaction.Append(String name, String element) ->
          to.octet(STEP_APPEND).text(name).text(element);
      case ListTransaction.Read(String name) -> to.octet(STEP_READ).text(name);
    }
  }

  static Change decode(Decoder from) throws MalformedBytesException {
    int tag = from.octet();
    return switch (tag) {
      case PUT -> new Change.Put(from.text(), from.text());
      case COMPARE_AND_SET -> new Change.CompareAndSet(from.text(), from.text(), from.text());
      case DELETE -> new Change.Delete(from.text());
      case COUNTER_ADD -> new StoredCounter.Add(from.text(), from.varint());
      case SET_ADD -> new StoredSet.Add(from.text(), from.text());
      case SET_REMOVE -> new StoredSet.Remove(from.text(), from.text());
      case LIST_APPEND -> new StoredList.Append(from.text(), from.text());
      case QUEUE_CREATE -> new StoredQueue.Create(from.text());
      case QUEUE_PUSH -> new StoredQueue.Push(from.varint(), from.text());
      case QUEUE_POP -> new StoredQueue.Pop(from.varint());
      case LOCK_ACQUIRE -> new StoredLock.Acquire(from.text(), from.text());
      case LOCK_RELEASE -> new StoredLock.Release(from.text(), from.text());
      case TRANSACTION -> new ListTransaction(from.list(ChangeCodec::step));
      default -> throw from.malformed("unknown kind of change: " + tag);
    };
  }

  private static ListTransaction.Step step(Decoder from) throws MalformedBytesException {
    int tag = from.octet();
    return switch (tag) {
      case STEP_APPEND -> new ListTransaction.Append(from.text(), from.text());
      case STEP_READ -> new ListTransaction.Read(from.text());
      default -> throw from.malformed("unknown kind of transaction step: " + tag);
    };
  }
}
