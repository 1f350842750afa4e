package minos.app.init.watch;

import static minos.app.init.project.DescriptionText.OPEN;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import minos.app.init.project.DescriptionText;
import minos.cli.BadArguments;
import minos.store.request.ExchangeLog;
import minos.store.request.Placeholders;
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
 * Finds out from an example of a write and of a read where key, value and id go, and collects the
 * answers from which {@link AnswerRules} are made.
 */
final class RequestProbe {
  /** A value to look for in answers and files. */
  static final String VALUE = "73519046";

  /** Matches the keys of a probe, which fit into 32 bits. */
  static final String ANY_KEY = "\\d{9}";

  /** The status of a request that got no answer. */
  static final int SILENT = -1;

  private static final String BEFORE_ID = "\"?\\s*[:= ]\\s*\"?)[\\w-]+";
  private static final Pattern CLIENT_ID =
      Pattern.compile("(?i)((?:client|clerk|session)(?:[-_]?id|(?=\"?[:=]))" + BEFORE_ID);
  private static final Pattern REQUEST_ID =
      Pattern.compile(
          "(?i)(\\b(?:(?:request|req|command|op|msg|message)[-_]?id|idempotency[-_]?key|(?:seq|sequence|serial)(?:[-_]?(?:num|number|no|id))?|nonce)"
              + BEFORE_ID);

  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** A client may start a JVM, or compile itself. */
  private static final Duration CLIENT_PATIENCE = Duration.ofSeconds(10);

  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(1);
  private static final Duration ELECTION_LIMIT = Duration.ofSeconds(20);

  private final RequestSender sender;
  private final List<Integer> ports;
  private final Pair typed;

  /** New in each probe, since the cluster may have the data of an earlier one. */
  private long key = 100_000_000 + WallClock.now().getEpochSecond() % 800_000 * 1000;

  private long id = key;

  private record Pair(ExampleRequest write, ExampleRequest read) {
    Pair withIds() {
      return new Pair(withId(write), withId(read));
    }
  }

  /** Requests with the right placeholders, and a server that takes writes. */
  private record Working(Pair requests, int leader) {}

  /**
   * @param ports for clients, of all servers
   */
  RequestProbe(
      RequestSender sender, List<Integer> ports, ExampleRequest write, ExampleRequest read) {
    this.sender = sender;
    this.ports = ports;
    this.typed = new Pair(write.forAnyOf(ports), read.forAnyOf(ports));
  }

  void describe(DescriptionText text) throws BadArguments {
    Working working = placeKeyAndValue();
    int leader = working.leader();
    Pair requests = ignoresRepeatedIds(working) ? working.requests().withIds() : working.requests();
    ExampleRequest write = requests.write();
    ExampleRequest read = requests.read();
    long known = key++;
    List<Answer> written = new ArrayList<>(List.of(ask(write, leader, known)));
    RealTime clock = new RealTime();
    BadArguments.unless(
        Polling.untilAnswered(ELECTION_LIMIT, () -> hasValue(ask(read, leader, known))),
        "--write took effect only once. If the leader has changed, try again; if each write needs"
            + " an id of its own, put {request-id} in its place");
    Duration lag = PATIENCE.dividedBy(2).plusNanos(2 * clock.nanos());
    List<Answer> reads = new ArrayList<>(List.of(ask(read, leader, known)));
    written.add(ask(write, leader, known));
    long unknown = key++;
    Answer absent = ask(read, leader, unknown);

    // What a follower answers counts only if it has had time to catch up.
    List<Answer> refusedWrites = new ArrayList<>();
    for (int port : ports.stream().filter(it -> it != leader).limit(2).toList()) {
      long fresh = key++;
      Answer answer = ask(write, port, fresh);
      boolean tookEffect =
          Polling.untilAnswered(
              lag, () -> hasValue(ask(read, leader, fresh)) || hasValue(ask(read, port, fresh)));
      (tookEffect ? written : refusedWrites).add(answer);
      boolean unused = Polling.untilAnswered(lag, () -> hasValue(ask(read, port, known)));
      reads.add(ask(read, port, known));
    }
    text.line("read:");
    new AnswerRules(read, text).describeRead(reads, known, absent, unknown);
    text.line("write:");
    new AnswerRules(write, text).describeWrite(written, refusedWrites);
    if (write.text().matches("(?is).*(seq|serial)[\\w-]*\\W+request-id.*")) {
      text.line(
          "  # "
              + OPEN
              + "may numbers arrive out of order? If the store drops lower ones, put {request-id}"
              + " in the place of the client's name");
    }
  }

  /**
   * A store that counts the requests of each client would drop those that overtake one another, so
   * there each request gets a client of its own.
   */
  private static ExampleRequest withId(ExampleRequest request) {
    Pattern name = CLIENT_ID.matcher(request.text()).find() ? CLIENT_ID : REQUEST_ID;
    return request.withText(name.matcher(request.text()).replaceFirst("$1{request-id}"));
  }

  /** Minos repeats requests that have an id, so one that is only for tracing must not count. */
  private boolean ignoresRepeatedIds(Working working) {
    Pair requests = working.requests();
    if (requests.equals(requests.withIds())) {
      return false;
    }
    Answer unused = ask(requests.write(), working.leader(), key++);
    long second = key++;
    unused = ask(requests.write(), working.leader(), second);
    return !Polling.untilAnswered(
        PATIENCE, () -> hasValue(ask(withId(requests.read()), working.leader(), second)));
  }

  private Working placeKeyAndValue() throws BadArguments {
    List<Pair> candidates = candidates();
    List<Working> found = new ArrayList<>();
    long firstKey = key;
    boolean unused =
        Polling.untilAnswered(
            ELECTION_LIMIT,
            () -> {
              key = firstKey; // A later round finds a write that takes effect late.
              for (Pair candidate : candidates) {
                for (int port : ports) {
                  if (works(candidate.withIds(), port)) {
                    return found.add(new Working(candidate, port));
                  }
                }
              }
              // A store that applies one write with each heartbeat must not fall behind.
              Polling.pause(BETWEEN_ROUNDS);
              return false;
            });
    if (found.isEmpty()) {
      Pair likeliest = candidates.isEmpty() ? typed : candidates.getFirst();
      throw new BadArguments(
          "no server returned what --write wrote: to the write it %s, to the read it %s"
              .formatted(
                  ask(likeliest.write(), ports.getFirst(), key),
                  ask(likeliest.read(), ports.getFirst(), key)));
    }
    key = firstKey + 2L * candidates.size() * ports.size();
    return found.getFirst();
  }

  /**
   * The key is a part that both examples have, and the value one that only the write has; last ones
   * first.
   */
  private List<Pair> candidates() throws BadArguments {
    List<String> ofWrite = withId(typed.write()).parts().reversed();
    List<String> ofRead = withId(typed.read()).parts().reversed();
    List<String> keys = ofRead.stream().filter(ofWrite::contains).distinct().toList();
    BadArguments.unless(
        !keys.isEmpty(), "--write and --read have no key in common; give them the same one");
    List<Pair> candidates = new ArrayList<>();
    for (String name : keys) {
      String place = placeholder("key", name);
      ofWrite.stream()
          .filter(it ->
              !ofRead.contains(it)
                  || (it.equals(name)
                      && Collections.frequency(ofWrite, it) > Collections.frequency(ofRead, it)))
          .distinct()
          .forEach(value ->
              candidates.add(
                  new Pair(withKeyAndValue(name, value), typed.read().with(name, place))));
    }
    return candidates;
  }

  /** In {@code ?key=foo&value=foo}, the later one is the value. */
  private ExampleRequest withKeyAndValue(String name, String value) {
    String ofKey = placeholder("key", name);
    String ofValue = placeholder("value", value);
    return name.equals(value)
        ? typed.write().with(value, ofValue).with(name, ofKey)
        : typed.write().with(name, ofKey).with(value, ofValue);
  }

  /** {@code "Zm9v"} is {@code foo} in Base64, as JSON has the bytes of protobuf. */
  private String placeholder(String name, String example) {
    String padded = example + "=".repeat(Math.floorMod(-example.length(), 4));
    boolean isBase64 =
        padded.matches("[A-Za-z0-9+]+={0,2}")
            && typed.write().text().contains('"' + padded + '"')
            && Base64Text.decode(padded).matches("[\\w /.:!-]+");
    return "{" + name + (isBase64 ? TextTemplate.BASE64 : "") + "}";
  }

  /** If another key has the value, too, then the placeholder is not where the key is. */
  private boolean works(Pair requests, int port) {
    long fresh = key++;
    long other = key++;
    return requests.write().template().isSuccess(ask(requests.write(), port, fresh).status())
        && hasValue(ask(requests.read(), port, fresh))
        && !hasValue(ask(requests.read(), port, other));
  }

  static boolean hasValue(Answer answer) {
    return answer.text().contains(VALUE) || answer.text().contains(Base64Text.encode(VALUE));
  }

  /** Sends as a client of a run does. */
  private Answer ask(ExampleRequest request, int port, long ofKey) {
    RequestDescription call =
        new RequestDescription(
            request.template(), true, false, List.of(), List.of(), List.of(), Optional.empty());
    Map<String, String> places =
        Map.of(
            "client",
            "" + port,
            "key",
            "" + ofKey,
            "value",
            VALUE,
            Placeholders.REQUEST_ID,
            "" + ++id);
    RequestResult result =
        sender.askWhole(
            call,
            places,
            request instanceof ClientCommand ? CLIENT_PATIENCE : PATIENCE,
            new ExchangeLog(0));
    return result instanceof Answer answer ? answer : new Answer(SILENT, "", result.inWords());
  }
}
