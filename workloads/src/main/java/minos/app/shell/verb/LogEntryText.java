package minos.app.shell.verb;

import java.util.List;
import java.util.stream.Collectors;
import minos.client.socket.DecodedLogEntry;
import minos.kv.Command;
import minos.kv.Command.Change;
import minos.kv.ListTransaction;
import minos.kv.StoredCounter;
import minos.kv.StoredList;
import minos.kv.StoredLock;
import minos.kv.StoredQueue;
import minos.kv.StoredSet;
import minos.raft.Membership;

/** Formats Raft log entries, showing commands as they are typed in {@code minos shell}. */
final class LogEntryText {
  private LogEntryText() {}

  /** Formats one entry: index, term and command in columns. */
  static String line(DecodedLogEntry entry) {
    return "%7d  %4d  %s".formatted(entry.index(), entry.term(), content(entry));
  }

  /** Formats the headings of the columns. */
  static String header() {
    return "%7s  %4s  %s".formatted("index", "term", "command");
  }

  private static String content(DecodedLogEntry entry) {
    return switch (entry.kind()) {
      case NO_OP -> "no-op at the start of a term";
      case MEMBERSHIP -> "members: " + entry.membership().map(Membership::toString).orElse("");
      case COMMAND -> entry.command().map(LogEntryText::command).orElse("");
    };
  }

  private static String command(Command command) {
    return switch (command) {
      case Command.OpenSession() -> "open a session";
      case Command.InSession(long session, long sequence, long acknowledged, Change change) ->
          asShellCommand(change) + "  (session " + session + ", " + sequence + ")";
    };
  }

  private static String asShellCommand(Change change) {
    return switch (change) {
      case Change.Put(String key, String value) -> commandLine("put", key, value);
      case Change.CompareAndSet(String key, String expected, String value) ->
          commandLine("cas", key, expected, value);
      case Change.Delete(String key) -> commandLine("delete", key);
      case StoredCounter.Add(String name, long amount) -> commandLine("add", name, "" + amount);
      case StoredSet.Add(String name, String element) -> commandLine("sadd", name, element);
      case StoredSet.Remove(String name, String element) -> commandLine("srem", name, element);
      case StoredList.Append(String name, String element) -> commandLine("append", name, element);
      case StoredQueue.Create(String label) -> commandLine("create_queue", label);
      case StoredQueue.Push(long id, String item) -> commandLine("push", "" + id, item);
      case StoredQueue.Pop(long id) -> commandLine("pop", "" + id);
      case StoredLock.Acquire(String name, String owner) -> commandLine("lock", name, owner);
      case StoredLock.Release(String name, String owner) -> commandLine("unlock", name, owner);
      case ListTransaction(List<ListTransaction.Step> steps) ->
          steps.stream()
              .map(LogEntryText::asShellCommand)
              .collect(Collectors.joining(" ", "txn ", ""));
    };
  }

  private static String asShellCommand(ListTransaction.Step step) {
    return switch (step) {
      case ListTransaction.Append(String name, String element) ->
          commandLine("append", name, element);
      case ListTransaction.Read(String name) -> commandLine("read", name);
    };
  }

  private static String commandLine(String verb, String... arguments) {
    return List.of(arguments).stream()
        .map(ShellWords::quotedIfNeeded)
        .collect(Collectors.joining(" ", verb + " ", ""));
  }
}
