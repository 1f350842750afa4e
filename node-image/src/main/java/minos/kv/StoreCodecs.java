package minos.kv;

import java.util.OptionalLong;
import minos.bytes.Codec;
import minos.bytes.CodecTable;
import minos.kv.Command.Change;

/**
 * The formats of commands, queries and replies, for the log, snapshots and messages. A tag never
 * changes its meaning, so that the data of older versions can be read.
 */
public final class StoreCodecs {
  private static final Codec<ListTransaction.Step> STEP =
      new CodecTable<>(ListTransaction.Step.class, "transaction step")
          .kind(1, ListTransaction.Append.class, "name element")
          .kind(2, ListTransaction.Read.class, "name")
          .codec();

  private static final Codec<Change> CHANGE =
      new CodecTable<>(Change.class, "change", STEP)
          .kind(1, Change.Put.class, "key value")
          .kind(2, Change.CompareAndSet.class, "key expected value")
          .kind(3, Change.Delete.class, "key")
          .kind(4, StoredCounter.Add.class, "name amount")
          .kind(5, StoredSet.Add.class, "name element")
          .kind(6, StoredSet.Remove.class, "name element")
          .kind(7, StoredList.Append.class, "name element")
          .kind(8, StoredQueue.Create.class, "label")
          .kind(9, StoredQueue.Push.class, "id element")
          .kind(10, StoredQueue.Pop.class, "id")
          .kind(11, StoredLock.Acquire.class, "name owner")
          .kind(12, StoredLock.Release.class, "name owner")
          .kind(13, ListTransaction.class, "steps")
          .codec();

  public static final Codec<Command> COMMAND =
      new CodecTable<>(Command.class, "command", CHANGE)
          .kind(1, Command.OpenSession.class, "")
          .kind(2, Command.InSession.class, "session sequence acknowledged change")
          .codec();

  public static final Codec<StateQuery> QUERY =
      new CodecTable<>(StateQuery.class, "query")
          .kind(1, StateQuery.Get.class, "key")
          .kind(2, StoredCounter.Read.class, "name")
          .kind(3, StoredSet.Contains.class, "name element")
          .kind(4, StoredSet.Read.class, "name")
          .kind(5, StoredList.Read.class, "name")
          .kind(6, StoredQueue.IdOf.class, "label")
          .kind(7, StoredQueue.Top.class, "id")
          .kind(8, StoredQueue.Size.class, "id")
          .kind(9, StoredLock.Read.class, "name")
          .codec();

  private static final Codec<ObjectKind> KIND =
      new Codec<>(ObjectKind.class, (to, kind) -> to.octet(kind.code()), ObjectKind::decode);

  private static final Codec<OptionalLong> OPTIONAL_LONG =
      new Codec<>(
          OptionalLong.class,
          (to, value) -> value.ifPresent(to.flag(value.isPresent())::varint),
          from -> from.flag() ? OptionalLong.of(from.varint()) : OptionalLong.empty());

  public static final Codec<Reply> REPLY =
      new CodecTable<>(Reply.class, "reply", KIND, OPTIONAL_LONG)
          .kind(1, Reply.SessionOpened.class, "session")
          .kind(2, Reply.NoSession.class, "")
          .kind(3, Reply.Done.class, "")
          .kind(4, Reply.Swapped.class, "matched")
          .kind(5, Reply.Value.class, "value")
          .kind(6, Reply.WrongKind.class, "name found")
          .kind(7, Reply.NoQueue.class, "id")
          .kind(8, Reply.Amount.class, "amount")
          .kind(9, Reply.Changed.class, "changed")
          .kind(10, Reply.Found.class, "found")
          .kind(11, Reply.Values.class, "values")
          .kind(12, Reply.QueueId.class, "id")
          .kind(13, Reply.Acquired.class, "token")
          .kind(14, Reply.Held.class, "owner")
          .kind(15, Reply.Holder.class, "owner token")
          .kind(16, Reply.Reads.class, "lists")
          .codec();

  private StoreCodecs() {}
}
