package minos.kv;

import java.util.OptionalLong;
import minos.bytes.Codec;
import minos.bytes.CodecTable;
import minos.kv.Command.Change;

/**
 * The formats of commands, queries and replies, for the log, snapshots and messages. A tag never
 * changes its meaning, so that the data of older versions can be read. Each {@code add} gives the
 * tag, the record class, and the names of its components, separated by spaces, in the order of
 * encoding.
 */
public final class StoreCodecs {
  private static final Codec<ListTransaction.Step> STEP =
      new CodecTable<>(ListTransaction.Step.class, "transaction step")
          .add(1, ListTransaction.Append.class, "name element")
          .add(2, ListTransaction.Read.class, "name")
          .build();

  private static final Codec<Change> CHANGE =
      new CodecTable<>(Change.class, "change", STEP)
          .add(1, Change.Put.class, "key value")
          .add(2, Change.CompareAndSet.class, "key expected value")
          .add(3, Change.Delete.class, "key")
          .add(4, StoredCounter.Add.class, "name amount")
          .add(5, StoredSet.Add.class, "name element")
          .add(6, StoredSet.Remove.class, "name element")
          .add(7, StoredList.Append.class, "name element")
          .add(8, StoredQueue.Create.class, "label")
          .add(9, StoredQueue.Push.class, "id element")
          .add(10, StoredQueue.Pop.class, "id")
          .add(11, StoredLock.Acquire.class, "name owner")
          .add(12, StoredLock.Release.class, "name owner")
          .add(13, ListTransaction.class, "steps")
          .build();

  public static final Codec<Command> COMMAND =
      new CodecTable<>(Command.class, "command", CHANGE)
          .add(1, Command.OpenSession.class, "")
          .add(2, Command.InSession.class, "session sequence acknowledged change")
          .build();

  public static final Codec<StateQuery> QUERY =
      new CodecTable<>(StateQuery.class, "query")
          .add(1, StateQuery.Get.class, "key")
          .add(2, StoredCounter.Read.class, "name")
          .add(3, StoredSet.Contains.class, "name element")
          .add(4, StoredSet.Read.class, "name")
          .add(5, StoredList.Read.class, "name")
          .add(6, StoredQueue.IdOf.class, "label")
          .add(7, StoredQueue.Top.class, "id")
          .add(8, StoredQueue.Size.class, "id")
          .add(9, StoredLock.Read.class, "name")
          .build();

  private static final Codec<ObjectKind> KIND =
      new Codec<>(ObjectKind.class, (out, kind) -> out.octet(kind.code()), ObjectKind::decode);

  private static final Codec<OptionalLong> OPTIONAL_LONG =
      new Codec<>(
          OptionalLong.class,
          (out, value) -> {
            out.flag(value.isPresent());
            value.ifPresent(out::varint);
          },
          in -> in.flag() ? OptionalLong.of(in.varint()) : OptionalLong.empty());

  public static final Codec<Reply> REPLY =
      new CodecTable<>(Reply.class, "reply", KIND, OPTIONAL_LONG)
          .add(1, Reply.SessionOpened.class, "session")
          .add(2, Reply.NoSession.class, "")
          .add(3, Reply.Done.class, "")
          .add(4, Reply.Swapped.class, "matched")
          .add(5, Reply.Value.class, "value")
          .add(6, Reply.WrongKind.class, "name found")
          .add(7, Reply.NoQueue.class, "id")
          .add(8, Reply.Amount.class, "amount")
          .add(9, Reply.Changed.class, "changed")
          .add(10, Reply.Found.class, "found")
          .add(11, Reply.Values.class, "values")
          .add(12, Reply.QueueId.class, "id")
          .add(13, Reply.Acquired.class, "token")
          .add(14, Reply.Held.class, "owner")
          .add(15, Reply.Holder.class, "owner token")
          .add(16, Reply.Reads.class, "lists")
          .build();

  private StoreCodecs() {}
}
