package minos.app.init.watch;

import static minos.app.init.project.DescriptionText.OPEN;
import static minos.app.init.project.DescriptionText.quoted;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.app.init.project.DescriptionText;
import minos.cli.BadArguments;
import minos.json.JsonTrees;
import minos.store.request.ExchangeLog;
import minos.store.request.RequestDescription;
import minos.store.request.RequestResult;
import minos.store.request.RequestResult.Answer;
import minos.store.request.RequestSender;
import minos.store.request.TextTemplate;
import minos.text.Base64Text;
import minos.time.Polling;
import minos.time.RealTime;
import minos.time.WallClock;

/**
 * Finds out from an example of a write and of a read where key and value go, and what the answers
 * mean.
 */
final class RequestProbe {
  /** A value to look for in answers and files. */
  static final String VALUE = "73519046";

  /** The word before the value and the sign after it; the rest of an answer may vary. */
  private static final Pattern AROUND_VALUE =
      Pattern.compile("(\\{key}|[A-Za-z]*)[\\p{Punct} ]*" + VALUE + "( *[^\\s\\d])?");

  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final Duration ELECTION_LIMIT = Duration.ofSeconds(20);

  private final RequestSender sender;
  private final List<Integer> ports;
  private CurlCommand write;
  private CurlCommand read;
  private int leader;

  /** New in each probe, since the cluster may have the data of an earlier one. */
  private long key = WallClock.now().getEpochSecond() * 100;

  /**
   * @param ports for clients, of all servers
   */
  RequestProbe(RequestSender sender, List<Integer> ports, CurlCommand write, CurlCommand read) {
    this.sender = sender;
    this.ports = ports;
    this.write = write;
    this.read = read;
  }

  void describe(DescriptionText text) throws BadArguments {
    placeKeyAndValue();
    long known = key++;
    Answer written = ask(write, leader, known);
    RealTime clock = new RealTime();
    boolean unused = Polling.untilAnswered(ELECTION_LIMIT, () -> hasValue(leader, known));
    Duration lag = PATIENCE.dividedBy(2).plusNanos(2 * clock.nanos());
    Answer found = ask(read, leader, known);
    BadArguments.unless(
        hasValue(found),
        "--write took effect only once; if each write needs an id of its own, describe the store"
            + " with a client program");
    long unknown = key++;
    Answer absent = ask(read, leader, unknown);
    // What a follower answers to a write counts only if the key is still absent a while later.
    List<Answer> refusedReads = new ArrayList<>();
    List<Answer> refusedWrites = new ArrayList<>();
    for (int port : ports.stream().filter(it -> it != leader).limit(2).toList()) {
      long fresh = key++;
      Answer answer = ask(write, port, fresh);
      if (!Polling.untilAnswered(lag, () -> hasValue(leader, fresh) || hasValue(port, fresh))) {
        refusedWrites.add(answer);
      }
      Stream.of(ask(read, port, known)).filter(it -> !hasValue(it)).forEach(refusedReads::add);
    }
    text.line("read:");
    read.describe(text, "  ", "{address}:{client}");
    Optional<String> pointer = pointer(json(found));
    Matcher around = AROUND_VALUE.matcher(found.text().replace("" + known, "{key}"));
    if (pointer.isEmpty() && around.find()) {
      text.line(
          "  value: " + quoted(around.group().replace(VALUE, "{value}")), "the store " + found);
    } else if (pointer.isEmpty()) {
      text.line("  # value: /value", OPEN + "where is " + VALUE + " in what the store " + found);
    } else if (!pointer.get().isEmpty()) {
      text.line("  value: " + quoted(pointer.get().replace("" + known, "{key}")));
    }
    String place =
        pointer.orElse("").replace("" + known, "" + unknown).replace(TextTemplate.BASE64, "");
    describeAbsent(text, absent, found, place, refusedReads);
    if (!refusedReads.isEmpty()) {
      Answer refusal = refusedReads.getFirst();
      Answer rival = refusal.status() == absent.status() ? absent : found;
      describeRefusal(text, refusal, rival, "a follower " + refusal);
    }
    text.line("write:");
    write.describe(text, "  ", "{address}:{client}");
    if (!refusedWrites.isEmpty() && isSuccess(refusedWrites.getFirst())) {
      text.line(
          "  ok: " + pattern(written, refusedWrites.getFirst()),
          "errors may have such a status, too");
    } else if (written.text().strip().matches("[^\\d\\n]{1,40}")
        && written.equals(ask(write, leader, known))) {
      text.line("  ok: " + whole(written), "after any other answer, the outcome is unknown");
    }
    if (!refusedWrites.isEmpty()) {
      Answer refusal = refusedWrites.getFirst();
      String question = "does such a write never take effect? It did not when a follower ";
      describeRefusal(text, refusal, written, OPEN + question + refusal);
    }
  }

  /**
   * The key is the last part that both examples have; the value is the one that the read returns.
   */
  private void placeKeyAndValue() throws BadArguments {
    List<String> parts = write.parts().reversed();
    List<String> ofRead = read.parts();
    List<String> shared = ofRead.stream().filter(parts::contains).toList();
    BadArguments.unless(
        !shared.isEmpty(), "--write and --read have no key in common; give them the same one");
    String name = shared.getLast();
    CurlCommand keyed = write.with(name, "{key}");
    read = read.with(name, "{key}");
    List<String> candidates = parts.stream().filter(it -> !ofRead.contains(it)).toList();
    long firstKey = key;
    boolean isFound =
        Polling.untilAnswered(
            ELECTION_LIMIT,
            () -> {
              key = firstKey; // A later round finds a write that takes effect late.
              for (int port : ports) {
                for (String candidate : candidates) {
                  leader = port;
                  write = keyed.with(candidate, "{value}");
                  long fresh = key++;
                  if (isSuccess(ask(write, port, fresh)) && hasValue(port, fresh)) {
                    return true;
                  }
                }
              }
              return false;
            });
    if (!isFound) {
      CurlCommand example =
          candidates.isEmpty() ? keyed : keyed.with(candidates.getFirst(), "{value}");
      throw new BadArguments(
          "no server returned what --write wrote: to the write it %s, to the read it %s"
              .formatted(ask(example, read.port(), key), ask(read, read.port(), key)));
    }
  }

  /** Only 404 describes it alone, if no refusal has that; other errors share their status. */
  private void describeAbsent(
      DescriptionText text, Answer absent, Answer found, String place, List<Answer> refusals) {
    JsonNode value = json(absent).at(place);
    if (isSuccess(absent) && (value.isNull() || (value.isTextual() && value.asText().isBlank()))) {
      return; // An empty value means that anyway.
    }
    Answer rival =
        refusals.stream().filter(it -> it.status() == absent.status()).findFirst().orElse(found);
    String pattern =
        absent.status() == 404 && rival.status() != 404 ? "404" : pattern(absent, rival);
    if (absent.status() == found.status() && rival.equals(found) && !pattern.contains("has")) {
      // Its status is that of every read, so only the whole answer tells it apart.
      pattern = whole(absent);
    }
    String doubt =
        rival.equals(absent) ? OPEN + "what tells it from a refusal? As at a follower, " : "";
    text.line("  absent: " + pattern, doubt + "for an absent key, the store " + absent);
  }

  /** Fits only this answer, with any key in place of the twelve digits of a probe's. */
  private static String whole(Answer answer) {
    String text = Pattern.quote(answer.text().strip()).replaceAll("\\d{12}", "\\\\E\\\\d+\\\\Q");
    return "{status: %d, has: %s}".formatted(answer.status(), quoted("^\\s*" + text + "\\s*$"));
  }

  /**
   * A wrong {@code fail} makes a correct store look wrong, so only a clear one is in force: "not
   * the leader", but not "leadership lost".
   */
  private static void describeRefusal(
      DescriptionText text, Answer refusal, Answer success, String comment) {
    String pattern = pattern(refusal, success);
    boolean isClear =
        pattern.matches("(?i).*(no[tn]?[ _]?(the |a )?leader|follower).*")
            || !comment.startsWith(OPEN)
            || (isSuccess(refusal) && pattern.contains("has"));
    if (refusal.status() > 0) {
      text.line((isClear ? "  " : "  # ") + "fail: " + pattern, comment);
    }
  }

  /**
   * The status of an answer, with words that the other lacks; those about the leader if it has any.
   */
  private static String pattern(Answer answer, Answer other) {
    return Pattern.compile("[A-Za-z_][A-Za-z_ ]*[A-Za-z]")
        .matcher(answer.text())
        .results()
        .map(MatchResult::group)
        .filter(words -> !other.text().contains(words))
        .max(
            Comparator.comparing(
                    (String words) -> words.matches("(?i).*(no.*(leader|found|exist)).*"))
                .thenComparingInt(String::length))
        .map(words -> "{status: %d, has: '%s'}".formatted(answer.status(), words))
        .orElse(String.valueOf(answer.status()));
  }

  private static Optional<String> pointer(JsonNode node) {
    if (node.isValueNode()) {
      return Optional.ofNullable(
          Map.of(VALUE, "", Base64Text.encode(VALUE), TextTemplate.BASE64)
              .get(node.asText().strip()));
    }
    Map<String, JsonNode> children = new LinkedHashMap<>();
    node.properties().forEach(it -> children.put(it.getKey().replace("/", "~1"), it.getValue()));
    IntStream.range(0, node.isArray() ? node.size() : 0)
        .forEach(at -> children.put("" + at, node.get(at)));
    return children.entrySet().stream()
        .flatMap(it -> pointer(it.getValue()).map(rest -> "/" + it.getKey() + rest).stream())
        .findFirst();
  }

  private static JsonNode json(Answer answer) {
    return JsonTrees.tryParse(answer.text())
        .filter(it -> !it.isMissingNode())
        .orElse(JsonTrees.tree(answer.text()));
  }

  private boolean hasValue(int port, long ofKey) {
    return hasValue(ask(read, port, ofKey));
  }

  private static boolean hasValue(Answer answer) {
    return answer.text().contains(VALUE) || answer.text().contains(Base64Text.encode(VALUE));
  }

  private static boolean isSuccess(Answer answer) {
    return answer.status() / 100 == 2;
  }

  /** Sends as a client of a run does; without an answer, the status is 0. */
  private Answer ask(CurlCommand request, int port, long ofKey) {
    RequestDescription call =
        new RequestDescription(
            request.template(), true, false, List.of(), List.of(), List.of(), Optional.empty());
    RequestResult result =
        sender.askWhole(
            call,
            Map.of("client", "" + port, "key", "" + ofKey, "value", VALUE),
            PATIENCE,
            new ExchangeLog(0));
    return result instanceof Answer answer ? answer : new Answer(0, "", result.inWords());
  }
}
