package minos.kv;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import minos.kv.Command.Change;
import minos.kv.StateMachine.StateDigest;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The named objects")
@DisplayNameGeneration(ReplaceUnderscores.class)
class StoredObjectsTest {
  private static final Reply DONE = new Reply.Done();
  private static final Reply YES = new Reply.Changed(true);
  private static final Reply NO = new Reply.Changed(false);

  /** Makes an object of each kind, all of the same name. */
  private static final Map<ObjectKind, Change> MAKERS =
      Map.of(
          ObjectKind.REGISTER, new Change.Put("n", "v"),
          ObjectKind.COUNTER, new StoredCounter.Add("n", 1),
          ObjectKind.SET, new StoredSet.Add("n", "e"),
          ObjectKind.LIST, new StoredList.Append("n", "e"),
          ObjectKind.QUEUE, new StoredQueue.Create("n"),
          ObjectKind.LOCK, new StoredLock.Acquire("n", "o"));

  private final NamedObjects store = new NamedObjects();

  @Test
  void count() {
    assertEquals(amount(0), ask(new StoredCounter.Read("c")));
    assertEquals(amount(5), apply(new StoredCounter.Add("c", 5)));
    assertEquals(amount(-2), apply(new StoredCounter.Add("c", -7)));
    assertEquals(amount(-2), ask(new StoredCounter.Read("c")));
    assertEquals(amount(0), ask(new StoredCounter.Read("other")));
  }

  @Test
  void wrap_a_counter_around_instead_of_failing() {
    apply(new StoredCounter.Add("c", Long.MAX_VALUE));

    assertEquals(amount(Long.MIN_VALUE), apply(new StoredCounter.Add("c", 1)));
  }

  @Test
  void keep_each_element_of_a_set_once_and_sorted() {
    assertEquals(YES, apply(new StoredSet.Add("s", "b")));
    assertEquals(YES, apply(new StoredSet.Add("s", "a")));
    assertEquals(NO, apply(new StoredSet.Add("s", "b")));
    assertEquals(new Reply.Found(true), ask(new StoredSet.Contains("s", "a")));
    assertEquals(values("a", "b"), ask(new StoredSet.Read("s")));
    assertEquals(YES, apply(new StoredSet.Remove("s", "a")));
    assertEquals(NO, apply(new StoredSet.Remove("s", "a")));
    assertEquals(new Reply.Found(false), ask(new StoredSet.Contains("s", "a")));
    assertEquals(values("b"), ask(new StoredSet.Read("s")));
    assertEquals(values(), ask(new StoredSet.Read("absent")));
  }

  @Test
  void keep_a_list_in_the_order_of_its_appends() {
    assertEquals(values(), ask(new StoredList.Read("l")));
    assertEquals(amount(1), apply(new StoredList.Append("l", "b")));
    assertEquals(amount(2), apply(new StoredList.Append("l", "a")));
    assertEquals(amount(3), apply(new StoredList.Append("l", "b")));
    assertEquals(values("b", "a", "b"), ask(new StoredList.Read("l")));
  }

  @Test
  void number_queues_as_they_are_made_and_find_them_by_label() {
    assertEquals(new Reply.QueueId(OptionalLong.empty()), ask(new StoredQueue.IdOf("x")));
    assertEquals(queue(1), apply(new StoredQueue.Create("x")));
    assertEquals(queue(2), apply(new StoredQueue.Create("y")));
    assertEquals(queue(1), apply(new StoredQueue.Create("x")), "made before");
    assertEquals(queue(3), apply(new StoredQueue.Create("z")));
    assertEquals(queue(2), ask(new StoredQueue.IdOf("y")));
  }

  @Test
  void give_what_was_pushed_first() {
    apply(new StoredQueue.Create("x"));
    apply(new StoredQueue.Create("y"));

    assertEquals(DONE, apply(new StoredQueue.Push(1, "a")));
    assertEquals(DONE, apply(new StoredQueue.Push(1, "b")));
    assertEquals(DONE, apply(new StoredQueue.Push(2, "c")));
    assertEquals(amount(2), ask(new StoredQueue.Size(1)));
    assertEquals(value("a"), ask(new StoredQueue.Top(1)));
    assertEquals(value("a"), apply(new StoredQueue.Pop(1)));
    assertEquals(value("b"), apply(new StoredQueue.Pop(1)));
    assertEquals(new Reply.Value(Optional.empty()), apply(new StoredQueue.Pop(1)));
    assertEquals(new Reply.Value(Optional.empty()), ask(new StoredQueue.Top(1)));
    assertEquals(amount(0), ask(new StoredQueue.Size(1)));
    assertEquals(value("c"), ask(new StoredQueue.Top(2)));
  }

  @Test
  void know_no_queue_that_was_not_made() {
    apply(new StoredQueue.Create("x"));

    for (long id : List.of(0L, -1L, 2L, 1L + (1L << 32), Long.MAX_VALUE)) {
      assertEquals(new Reply.NoQueue(id), apply(new StoredQueue.Push(id, "a")));
      assertEquals(new Reply.NoQueue(id), apply(new StoredQueue.Pop(id)));
      assertEquals(new Reply.NoQueue(id), ask(new StoredQueue.Top(id)));
      assertEquals(new Reply.NoQueue(id), ask(new StoredQueue.Size(id)));
    }
  }

  @Test
  void give_a_lock_to_one_owner_at_a_time_under_tokens_that_only_rise() {
    assertEquals(new Reply.Holder(Optional.empty(), 0), ask(new StoredLock.Read("m")));
    assertEquals(new Reply.Acquired(1), apply(new StoredLock.Acquire("m", "anna")));
    assertEquals(new Reply.Held("anna"), apply(new StoredLock.Acquire("m", "bert")));
    assertEquals(new Reply.Held("anna"), apply(new StoredLock.Acquire("m", "anna")));
    assertEquals(NO, apply(new StoredLock.Release("m", "bert")));
    assertEquals(new Reply.Holder(Optional.of("anna"), 1), ask(new StoredLock.Read("m")));
    assertEquals(YES, apply(new StoredLock.Release("m", "anna")));
    assertEquals(NO, apply(new StoredLock.Release("m", "anna")));
    assertEquals(new Reply.Holder(Optional.empty(), 1), ask(new StoredLock.Read("m")));
    assertEquals(new Reply.Acquired(2), apply(new StoredLock.Acquire("m", "bert")));
    assertEquals(NO, apply(new StoredLock.Release("never taken", "anna")));
  }

  @Test
  void run_a_transaction_in_order_seeing_its_own_appends() {
    apply(new StoredList.Append("x", "0"));

    Reply reply =
        apply(
            new ListTransaction(
                List.of(
                    new ListTransaction.Read("x"),
                    new ListTransaction.Append("x", "1"),
                    new ListTransaction.Append("y", "2"),
                    new ListTransaction.Read("y"),
                    new ListTransaction.Read("x"))));

    assertEquals(new Reply.Reads(List.of(List.of("0"), List.of("2"), List.of("0", "1"))), reply);
    assertEquals(values("0", "1"), ask(new StoredList.Read("x")));
    assertEquals(values("2"), ask(new StoredList.Read("y")));
  }

  @Test
  void do_nothing_of_a_transaction_that_meets_another_kind() {
    apply(new StoredCounter.Add("c", 1));
    long before = digest();

    Reply reply =
        apply(
            new ListTransaction(
                List.of(
                    new ListTransaction.Append("x", "1"), new ListTransaction.Append("c", "2"))));

    assertEquals(new Reply.WrongKind("c", ObjectKind.COUNTER), reply);
    assertEquals(values(), ask(new StoredList.Read("x")));
    assertEquals(before, digest());
  }

  private static Stream<Change> changes(ObjectKind kind) {
    Change first = requireNonNull(MAKERS.get(kind));
    return switch (kind) {
      case REGISTER ->
          Stream.of(first, new Change.CompareAndSet("n", "v", "w"), new Change.Delete("n"));
      case SET -> Stream.of(first, new StoredSet.Remove("n", "e"));
      case LOCK -> Stream.of(first, new StoredLock.Release("n", "o"));
      case COUNTER, LIST, QUEUE -> Stream.of(first);
    };
  }

  private static Stream<StateQuery> queries(ObjectKind kind) {
    return switch (kind) {
      case REGISTER -> Stream.of(new StateQuery.Get("n"));
      case COUNTER -> Stream.of(new StoredCounter.Read("n"));
      case SET -> Stream.of(new StoredSet.Contains("n", "e"), new StoredSet.Read("n"));
      case LIST -> Stream.of(new StoredList.Read("n"));
      case QUEUE -> Stream.of(new StoredQueue.IdOf("n"));
      case LOCK -> Stream.of(new StoredLock.Read("n"));
    };
  }

  @ParameterizedTest
  @EnumSource
  void refuse_what_is_meant_for_another_kind(ObjectKind kind) {
    apply(requireNonNull(MAKERS.get(kind)));
    Set<ObjectKind> others = EnumSet.complementOf(EnumSet.of(kind));
    long before = digest();

    List<Reply> replies =
        Stream.concat(
                others.stream().flatMap(StoredObjectsTest::changes).map(store::execute),
                others.stream().flatMap(StoredObjectsTest::queries).map(store::query))
            .toList();

    assertTrue(replies.size() >= 13, replies::toString);
    assertEquals(Set.of(new Reply.WrongKind("n", kind)), Set.copyOf(replies));
    assertEquals(before, digest());
  }

  @Test
  void free_a_name_only_by_deleting_a_register() {
    apply(new Change.Put("n", "v"));
    apply(new Change.Delete("n"));

    assertEquals(amount(1), apply(new StoredCounter.Add("n", 1)));
    assertEquals(new Reply.WrongKind("n", ObjectKind.COUNTER), apply(new Change.Delete("n")));
    assertEquals(amount(1), ask(new StoredCounter.Read("n")));
  }

  @Test
  void leave_nothing_behind_where_there_was_nothing_to_do() {
    long empty = digest();

    apply(new Change.CompareAndSet("a", "", "x"));
    apply(new Change.Delete("b"));
    apply(new StoredSet.Remove("c", "e"));
    apply(new StoredLock.Release("d", "o"));
    ask(new StoredList.Read("e"));

    assertEquals(empty, digest());
  }

  @Test
  void digest_everything_that_an_object_holds() {
    Set<Long> digests = new HashSet<>();
    List<Change> changes =
        List.of(
            new Change.Put("r", "1"),
            new Change.Put("r", "2"),
            new StoredCounter.Add("c", 1),
            new StoredCounter.Add("c", 1),
            new StoredSet.Add("s", "a"),
            new StoredSet.Add("s", "b"),
            new StoredList.Append("l", "a"),
            new StoredList.Append("l", "a"),
            new StoredQueue.Create("q"),
            new StoredQueue.Create("p"),
            new StoredQueue.Push(1, "a"),
            new StoredQueue.Push(1, "b"),
            new StoredQueue.Pop(1),
            new StoredLock.Acquire("m", "anna"),
            new StoredLock.Release("m", "anna"),
            new StoredLock.Acquire("m", "anna"));

    digests.add(digest());
    for (Change change : changes) {
      apply(change);
      digests.add(digest());
    }

    assertEquals(changes.size() + 1, digests.size());
  }

  @Test
  void digest_kinds_and_names_apart() {
    assertNotEquals(
        digestAfter(new StoredSet.Add("n", "e")), digestAfter(new StoredList.Append("n", "e")));
    assertNotEquals(
        digestAfter(new StoredCounter.Add("n", 1)), digestAfter(new StoredCounter.Add("m", 1)));
    assertEquals(
        digestAfter(new StoredCounter.Add("n", 1)), digestAfter(new StoredCounter.Add("n", 1)));
  }

  private static long digestAfter(Change change) {
    NamedObjects store = new NamedObjects();
    store.execute(change);
    return digest(store);
  }

  private long digest() {
    return digest(store);
  }

  private static long digest(NamedObjects store) {
    return StateDigest.of(store, new ClientSessions(1, 1));
  }

  private Reply apply(Change change) {
    return store.execute(change);
  }

  private Reply ask(StateQuery query) {
    return store.query(query);
  }

  private static Reply amount(long amount) {
    return new Reply.Amount(amount);
  }

  private static Reply value(String value) {
    return new Reply.Value(Optional.of(value));
  }

  private static Reply values(String... values) {
    return new Reply.Values(List.of(values));
  }

  private static Reply queue(long id) {
    return new Reply.QueueId(OptionalLong.of(id));
  }
}
