package minos.kv;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import minos.bytes.MalformedBytesException;
import minos.kv.Command.Change;

/** The stored objects by name. All kinds share one namespace. */
final class NamedObjects {
  private final NavigableMap<String, StoredObject> objects;
  private final StoredQueue.QueuesById queues = new StoredQueue.QueuesById();

  NamedObjects() {
    this.objects = new TreeMap<>();
  }

  /**
   * Restores objects from a snapshot.
   *
   * @param objects the map, which is kept, not copied
   */
  NamedObjects(NavigableMap<String, StoredObject> objects) throws MalformedBytesException {
    this.objects = objects;
    List<StoredQueue> allQueues = new ArrayList<>();
    for (StoredObject object : objects.values()) {
      if (object instanceof StoredQueue queue) {
        allQueues.add(queue);
      }
    }
    queues.restore(allQueues);
  }

  Reply execute(Change change) {
    return switch (change) {
      case StoredRegister.Change register -> StoredRegister.execute(register, this);
      case StoredCounter.Add add -> StoredCounter.execute(add, this);
      case StoredSet.Change set -> StoredSet.execute(set, this);
      case StoredList.Append append -> StoredList.execute(append, this);
      case StoredQueue.Change queue -> StoredQueue.execute(queue, this);
      case StoredLock.Change lock -> StoredLock.execute(lock, this);
      case ListTransaction transaction -> ListTransaction.execute(transaction, this);
    };
  }

  Reply query(StateQuery query) {
    return switch (query) {
      case StateQuery.Get get -> StoredRegister.query(get, this);
      case StoredCounter.Read read -> StoredCounter.query(read, this);
      case StoredSet.Query set -> StoredSet.query(set, this);
      case StoredList.Read read -> StoredList.query(read, this);
      case StoredQueue.Query queue -> StoredQueue.query(queue, this);
      case StoredLock.Read read -> StoredLock.query(read, this);
    };
  }

  /** Applies an operation to the named object; first creates the object if it does not exist. */
  <T extends StoredObject> Reply withObjectOrCreate(
      String name, Supplier<T> factory, Function<T, Reply> operation) {
    T newObject = factory.get();
    return withObjectOrDefault(
        name,
        newObject,
        object -> {
          objects.putIfAbsent(name, object);
          return operation.apply(object);
        });
  }

  /**
   * Applies an operation to the named object.
   *
   * @param fallback used if the object does not exist; never stored
   */
  <T extends StoredObject> Reply withObjectOrDefault(
      String name, T fallback, Function<T, Reply> operation) {
    StoredObject stored = objects.getOrDefault(name, fallback);
    Optional<Reply> mismatch = wrongKindReply(name, fallback.kind());
    if (mismatch.isPresent()) {
      return mismatch.get();
    }
    @SuppressWarnings("unchecked") // the kind determines the class
    T object = (T) stored;
    return operation.apply(object);
  }

  /**
   * Returns an error reply if the object is of another kind; empty if the kind is right or there is
   * no object.
   */
  Optional<Reply> wrongKindReply(String name, ObjectKind expected) {
    return Optional.ofNullable(objects.get(name))
        .map(StoredObject::kind)
        .filter(kind -> kind != expected)
        .map(kind -> new Reply.WrongKind(name, kind));
  }

  StoredQueue.QueuesById queues() {
    return queues;
  }

  void remove(String name) {
    objects.remove(name);
  }

  NavigableMap<String, StoredObject> objects() {
    return Collections.unmodifiableNavigableMap(objects);
  }

  /** The names of all objects that a change may create, change or remove. */
  Stream<String> affectedNames(Change change) {
    return switch (change) {
      case Change.Put(String key, String value) -> Stream.of(key);
      case Change.CompareAndSet(String key, String expected, String value) -> Stream.of(key);
      case Change.Delete(String key) -> Stream.of(key);
      case StoredCounter.Add add -> Stream.of(add.name());
      case StoredSet.Add add -> Stream.of(add.name());
      case StoredSet.Remove remove -> Stream.of(remove.name());
      case StoredList.Append append -> Stream.of(append.name());
      case StoredQueue.Create create -> Stream.of(create.label());
      case StoredQueue.Push push -> queues.labelOf(push.id()).stream();
      case StoredQueue.Pop pop -> queues.labelOf(pop.id()).stream();
      case StoredLock.Acquire acquire -> Stream.of(acquire.name());
      case StoredLock.Release release -> Stream.of(release.name());
      case ListTransaction transaction ->
          transaction.steps().stream().map(ListTransaction.Step::name);
    };
  }
}
