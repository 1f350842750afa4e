package minos.kv;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.bytes.Decoder;
import minos.bytes.Encoder;
import minos.bytes.MalformedBytesException;
import minos.kv.Command.Change;
import minos.kv.Command.InSession;
import minos.kv.Command.OpenSession;
import minos.raft.Payload;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The codecs")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class CodecTest {

  static Stream<Command> commands() {
    return Stream.of(
        new OpenSession(),
        new InSession(1, 2, 1, new Change.Put("key", "value")),
        new InSession(Long.MAX_VALUE, 127, 128, new Change.Put("", "")),
        new InSession(-1, Long.MIN_VALUE, 0, new Change.Delete("schlüssel ☃ 𝄞")),
        new InSession(1, 3, 1, new Change.Put("\uFFFD", "stands for itself: \uFFFD")),
        new InSession(300, 16384, 16383, new Change.CompareAndSet("k", "old", "new")),
        new InSession(1, 1, 0, new Change.Put("k", "x".repeat(100_000))),
        in(new StoredCounter.Add("c", -3)),
        in(new StoredSet.Add("s", "e")),
        in(new StoredSet.Remove("s", "e")),
        in(new StoredList.Append("l", "e")),
        in(new StoredQueue.Create("label")),
        in(new StoredQueue.Push(300, "e")),
        in(new StoredQueue.Pop(Long.MAX_VALUE)),
        in(new StoredLock.Acquire("m", "anna")),
        in(new StoredLock.Release("m", "anna")),
        in(new ListTransaction(List.of())),
        in(
            new ListTransaction(
                List.of(
                    new ListTransaction.Append("x", "1"),
                    new ListTransaction.Read("y"),
                    new ListTransaction.Append("", "")))));
  }

  static Stream<Reply> replies() {
    return Stream.of(
        new Reply.SessionOpened(1L << 40),
        new Reply.NoSession(),
        new Reply.Done(),
        new Reply.Swapped(true),
        new Reply.Swapped(false),
        new Reply.Value(Optional.empty()),
        new Reply.Value(Optional.of("")),
        new Reply.Value(Optional.of("wert ☃")),
        new Reply.WrongKind("n", ObjectKind.REGISTER),
        new Reply.WrongKind("", ObjectKind.LOCK),
        new Reply.NoQueue(-1),
        new Reply.Amount(Long.MIN_VALUE),
        new Reply.Changed(true),
        new Reply.Found(false),
        new Reply.Values(List.of()),
        new Reply.Values(List.of("b", "", "a")),
        new Reply.QueueId(OptionalLong.empty()),
        new Reply.QueueId(OptionalLong.of(7)),
        new Reply.Acquired(1),
        new Reply.Held("anna"),
        new Reply.Holder(Optional.empty(), 3),
        new Reply.Holder(Optional.of("anna"), 4),
        new Reply.Reads(List.of()),
        new Reply.Reads(List.of(List.of("a", "b"), List.of())));
  }

  static Stream<StateQuery> queries() {
    return Stream.of(
        new StateQuery.Get("schlüssel"),
        new StoredCounter.Read("c"),
        new StoredSet.Contains("s", "e"),
        new StoredSet.Read("s"),
        new StoredList.Read("l"),
        new StoredQueue.IdOf("label"),
        new StoredQueue.Top(1),
        new StoredQueue.Size(1L << 50),
        new StoredLock.Read("m"));
  }

  @Test
  void know_samples_of_every_kind() {
    assertEquals(kinds(Change.class), classes(commands().flatMap(CodecTest::change)));
    assertEquals(kinds(Reply.class), classes(replies()));
    assertEquals(kinds(StateQuery.class), classes(queries()));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void bring_a_command_back(Command command) throws MalformedBytesException {
    assertEquals(command, decode(encode(command)));
  }

  @ParameterizedTest
  @MethodSource("replies")
  void bring_a_reply_back(Reply reply) throws MalformedBytesException {
    Encoder bytes = new Encoder();
    StoreCodecs.REPLY.encode(reply, bytes);

    assertEquals(reply, StoreCodecs.REPLY.decode(new Decoder(bytes.toBytes())));
  }

  @ParameterizedTest
  @MethodSource("queries")
  void bring_a_query_back(StateQuery query) throws MalformedBytesException {
    Encoder bytes = new Encoder();
    StoreCodecs.QUERY.encode(query, bytes);

    assertEquals(query, StoreCodecs.QUERY.decode(new Decoder(bytes.toBytes())));
  }

  @Test
  void are_compact() {
    Command command = new InSession(1000, 5, 4, new Change.Put("k", "v"));

    assertEquals("02e807050401016b0176", hex(encode(command)));
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "'', unexpected end (byte 0)",
    "00, unknown kind of command: 0 (byte 1)",
    "0100, '1 extra bytes at the end (byte 1)'",
    "0201, unexpected end (byte 2)",
    "02010100030561, count of 5 exceeds the 1 bytes left (byte 6)",
    "020101000302c328, text is not valid UTF-8 (byte 6)",
    "0201010063, unknown kind of change: 99 (byte 5)",
    "020101000d7f, count of 127 exceeds the 0 bytes left (byte 6)",
    "020101000d010300, unknown kind of transaction step: 3 (byte 7)",
    "02ffffffffffffffffffff7f, number with more than 64 bits (byte 11)"
  })
  void say_what_is_wrong_with_bytes_that_are_no_command(String hex, String message) {
    Payload bytes = new Payload(HexFormat.of().parseHex(hex));

    MalformedBytesException error =
        assertThrows(MalformedBytesException.class, () -> decode(bytes));

    assertEquals(message, error.getMessage());
  }

  @ParameterizedTest
  @MethodSource("commands")
  void refuse_every_shortened_command(Command command) {
    byte[] whole = encode(command).bytes();

    for (int length = 0; length < Math.min(whole.length, 300); length++) {
      Payload part = new Payload(Arrays.copyOf(whole, length));
      assertThrows(MalformedBytesException.class, () -> decode(part));
    }
  }

  @Test
  void fail_in_no_other_way_on_random_bytes() {
    SplittableRandom random = new SplittableRandom(1);
    int understood = 0;

    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = new byte[random.nextInt(12)];
      random.nextBytes(bytes);
      if (bytes.length > 0) {
        bytes[0] = (byte) (1 + random.nextInt(17));
      }
      understood += assertDoesNotThrow(() -> understands(new Payload(bytes))) ? 1 : 0;
    }

    assertTrue(understood > 0, "some random bytes are a reply");
  }

  private static Command in(Change change) {
    return new InSession(1, 2, 1, change);
  }

  private static Stream<Change> change(Command command) {
    return command instanceof InSession in ? Stream.of(in.change()) : Stream.of();
  }

  private static Set<Class<?>> classes(Stream<?> values) {
    return values.map(Object::getClass).collect(Collectors.toSet());
  }

  /** The records of a sealed family. */
  private static Set<Class<?>> kinds(Class<?> family) {
    return family.isSealed()
        ? Arrays.stream(family.getPermittedSubclasses())
            .flatMap(member -> kinds(member).stream())
            .collect(Collectors.toSet())
        : Set.of(family);
  }

  private static boolean understands(Payload payload) {
    boolean understood = false;
    try {
      decode(payload);
      understood = true;
    } catch (MalformedBytesException expected) {
      // The documented answer.
    }
    try {
      StoreCodecs.QUERY.decode(new Decoder(payload.bytes()));
      understood = true;
    } catch (MalformedBytesException expected) {
      // The documented answer.
    }
    try {
      StoreCodecs.REPLY.decode(new Decoder(payload.bytes()));
      understood = true;
    } catch (MalformedBytesException expected) {
      // The documented answer.
    }
    return understood;
  }

  private static String hex(Payload payload) {
    return HexFormat.of().formatHex(payload.bytes());
  }

  private static Payload encode(Command command) {
    Encoder to = new Encoder();
    StoreCodecs.COMMAND.encode(command, to);
    return new Payload(to.toBytes());
  }

  /** Decodes exactly one command. */
  private static Command decode(Payload payload) throws MalformedBytesException {
    Decoder from = new Decoder(payload.bytes());
    Command command = StoreCodecs.COMMAND.decode(from);
    from.requireEnd();
    return command;
  }
}
