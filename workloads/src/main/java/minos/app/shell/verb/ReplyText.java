package minos.app.shell.verb;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import minos.client.CallOutcome;
import minos.client.ClusterView;
import minos.kv.Reply;

/** Converts replies of the store to text. */
final class ReplyText {
  private static final String NONE = "none";

  private ReplyText() {}

  static VerbResult toResult(CallOutcome outcome) {
    return switch (outcome) {
      case CallOutcome.Ok(Reply reply) -> toResult(reply);
      case CallOutcome.Administered(ClusterView cluster) ->
          VerbResult.ok(cluster.membership().toString());
      case CallOutcome.Rejected(String why) -> new VerbResult.Failed(why);
      case CallOutcome.Indeterminate(String why) -> new VerbResult.Unknown(why);
    };
  }

  private static VerbResult toResult(Reply reply) {
    return switch (reply) {
      case Reply.Done() -> VerbResult.ok("");
      case Reply.Swapped(boolean matched) -> VerbResult.ok(matched ? "swapped" : "not swapped");
      case Reply.Value(Optional<String> value) ->
          VerbResult.ok(value.map(ShellWords::quoted).orElse(NONE));
      case Reply.Amount(long amount) -> VerbResult.ok("" + amount);
      case Reply.Changed(boolean changed) -> VerbResult.ok(changed ? "changed" : "unchanged");
      case Reply.Found(boolean found) -> VerbResult.ok(found ? "yes" : "no");
      case Reply.Values(List<String> values) -> VerbResult.ok(formatList(values));
      case Reply.QueueId(OptionalLong id) ->
          VerbResult.ok(id.isPresent() ? "queue " + id.getAsLong() : NONE);
      case Reply.Acquired(long token) -> VerbResult.ok("acquired, fencing token " + token);
      case Reply.Held(String owner) ->
          VerbResult.ok("not acquired, held by " + ShellWords.quoted(owner));
      case Reply.Holder(Optional<String> owner, long token) ->
          VerbResult.ok(
              owner.map(ShellWords::quoted).orElse(NONE) + ", last fencing token " + token);
      case Reply.Reads(List<List<String>> lists) ->
          VerbResult.ok(lists.stream().map(ReplyText::formatList).collect(Collectors.joining(" ")));
      case Reply.WrongKind(String name, var found) ->
          new VerbResult.Failed(
              ShellWords.quoted(name)
                  + " already exists as a "
                  + found.name().toLowerCase(Locale.ROOT));
      case Reply.NoQueue(long id) ->
          new VerbResult.Failed("unknown queue " + id + "; create one with create_queue LABEL");
      case Reply.NoSession() -> new VerbResult.Failed("the session of this client has expired");
      case Reply.SessionOpened(long session) -> VerbResult.ok("session " + session);
    };
  }

  private static String formatList(List<String> values) {
    return values.stream().map(ShellWords::quoted).collect(Collectors.joining(" ", "[", "]"));
  }
}
