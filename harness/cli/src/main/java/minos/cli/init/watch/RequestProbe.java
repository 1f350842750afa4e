package minos.cli.init.watch;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import minos.cli.BadArguments;
import minos.cli.init.project.DescriptionText;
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
 * Finds out where key, value and request id stand in the user's example write and read, by sending
 * variants of them to the running store. Collects the store's answers for {@link AnswerRules}.
 */
final class RequestProbe {
  /** A value to look for in answers and files. */
  static final String PROBE_VALUE = "73519046";

  /** Matches the keys that this class writes, which fit into 32 bits. */
  static final String KEY_REGEX = "\\d{9}";

  /** The status of a request that got no answer. */
  static final int NO_ANSWER_STATUS = -1;

  /** Matches {@code "client_id": "c1"}. */
  private static final Pattern CLIENT_ID =
      idFieldPattern("(?:client|clerk|session)(?:[-_]?id|(?=\"?[:=]))");

  /** Matches {@code request_id=7} or {@code seq: 7}. */
  private static final Pattern REQUEST_ID =
      idFieldPattern(
          "\\b(?:(?:request|req|command|op|msg|message)[-_]?id|idempotency[-_]?key"
              + "|(?:seq|sequence|serial)(?:[-_]?(?:num|number|no|id))?|nonce)");

  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  /** Longer than for a request, since a client may start a JVM or compile itself. */
  private static final Duration CLIENT_COMMAND_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(20);

  private final RequestSender sender;
  private final List<Integer> ports;
  private final RequestPair userExamples;

  /**
   * The next key. It starts at a time-based number of nine digits, to avoid keys left by an earlier
   * probe.
   */
  private long nextKey = 100_000_000 + WallClock.now().getEpochSecond() % 800_000 * 1000;

  private long lastRequestId = nextKey;

  private record RequestPair(ExampleRequest write, ExampleRequest read) {
    RequestPair withIdPlaceholders() {
      return new RequestPair(withIdPlaceholder(write), withIdPlaceholder(read));
    }
  }

  /** Requests with the right placeholders, and the port of a server that accepts writes. */
  private record WorkingRequests(RequestPair requests, int leaderPort) {}

  /**
   * Creates a probe from the user's examples.
   *
   * @param ports the client ports of all servers
   */
  RequestProbe(
      RequestSender sender, List<Integer> ports, ExampleRequest write, ExampleRequest read) {
    this.sender = sender;
    this.ports = ports;
    this.userExamples =
        new RequestPair(write.withPortPlaceholder(ports), read.withPortPlaceholder(ports));
  }

  /** Matches a field's name, a separator and a value. Group 1 is everything before the value. */
  private static Pattern idFieldPattern(String nameRegex) {
    String separator = "\"?\\s*[:= ]\\s*\"?";
    return Pattern.compile("(?i)(" + nameRegex + separator + ")[\\w-]+");
  }

  void probeAndDescribe(DescriptionText text, Optional<ExampleRequest> cas) throws BadArguments {
    WorkingRequests working = locateKeyAndValue();
    int leaderPort = working.leaderPort();
    RequestPair requests =
        deduplicatesById(working) ? working.requests().withIdPlaceholders() : working.requests();
    ExampleRequest write = requests.write();
    ExampleRequest read = requests.read();
    long writtenKey = nextKey++;
    List<Answer> appliedWrites = new ArrayList<>(List.of(send(write, leaderPort, writtenKey)));
    RealTime stopwatch = new RealTime();
    BadArguments.unless(
        Polling.untilWithLongPauses(
            ELECTION_TIMEOUT, () -> containsProbeValue(send(read, leaderPort, writtenKey))),
        "--write took effect only once. If the leader has changed, try again; if each write needs"
            + " an id of its own, put {request-id} in its place");
    long nanosUntilReadable = stopwatch.nanos();
    Duration followerLagMax = REQUEST_TIMEOUT.dividedBy(2).plusNanos(2 * nanosUntilReadable);
    List<Answer> reads = new ArrayList<>(List.of(send(read, leaderPort, writtenKey)));
    appliedWrites.add(send(write, leaderPort, writtenKey));
    long absentKey = nextKey++;
    Answer absent = send(read, leaderPort, absentKey);

    // Give each follower time to catch up before sampling its responses.
    List<Answer> refusedWrites = new ArrayList<>();
    List<Integer> followerPorts = ports.stream().filter(it -> it != leaderPort).limit(2).toList();
    for (int port : followerPorts) {
      long freshKey = nextKey++;
      Answer answer = send(write, port, freshKey);
      boolean tookEffect =
          Polling.untilWithLongPauses(
              followerLagMax,
              () ->
                  containsProbeValue(send(read, leaderPort, freshKey))
                      || containsProbeValue(send(read, port, freshKey)));
      (tookEffect ? appliedWrites : refusedWrites).add(answer);
      boolean unused =
          Polling.untilWithLongPauses(
              followerLagMax, () -> containsProbeValue(send(read, port, writtenKey)));
      reads.add(send(read, port, writtenKey));
    }
    text.line("read:");
    new AnswerRules(read, text).describeRead(reads, writtenKey, absent, absentKey);
    text.line("write:");
    new AnswerRules(write, text).describeWrite(appliedWrites, refusedWrites);
    boolean idIsSequenceNumber = write.text().matches("(?is).*(seq|serial)[\\w-]*\\W+request-id.*");
    if (idIsSequenceNumber) {
      text.question(
          "  ",
          "may numbers arrive out of order? If the store drops lower ones, put {request-id}"
              + " in the place of the client's name");
    }
    if (cas.isPresent()) {
      ExampleRequest example = cas.get().withPortPlaceholder(ports);
      new CasProbe(
              write, read, (request, values) -> send(request, leaderPort, values), () -> nextKey++)
          .probeAndDescribe(
              requests.equals(working.requests()) ? example : withIdPlaceholder(example),
              userExamples.write(),
              userExamples.read(),
              text);
    }
  }

  /**
   * Inserts the {@code {request-id}} placeholder. Prefers the client id field, because a store with
   * per-client sequence numbers would drop reordered requests.
   */
  private static ExampleRequest withIdPlaceholder(ExampleRequest request) {
    Pattern idPattern = CLIENT_ID.matcher(request.text()).find() ? CLIENT_ID : REQUEST_ID;
    return request.withText(idPattern.matcher(request.text()).replaceFirst("$1{request-id}"));
  }

  /**
   * Tests whether the store deduplicates by id. Minos retries requests that have an id, which is
   * unsafe if the id is only for tracing.
   */
  private boolean deduplicatesById(WorkingRequests working) {
    RequestPair requests = working.requests();
    boolean hasIdField = !requests.equals(requests.withIdPlaceholders());
    if (!hasIdField) {
      return false;
    }
    // Both writes have the example's fixed id, so a store that deduplicates drops the second.
    Answer unused = send(requests.write(), working.leaderPort(), nextKey++);
    long secondKey = nextKey++;
    unused = send(requests.write(), working.leaderPort(), secondKey);
    return !Polling.untilWithLongPauses(
        REQUEST_TIMEOUT,
        () ->
            containsProbeValue(
                send(withIdPlaceholder(requests.read()), working.leaderPort(), secondKey)));
  }

  private WorkingRequests locateKeyAndValue() throws BadArguments {
    List<RequestPair> candidates = candidates();
    List<WorkingRequests> matches = new ArrayList<>();
    long firstKey = nextKey;
    boolean unused =
        Polling.untilWithLongPauses(
            ELECTION_TIMEOUT,
            () -> {
              nextKey = firstKey; // reuse keys, to catch delayed writes
              for (RequestPair candidate : candidates) {
                for (int port : ports) {
                  if (tryWriteAndRead(candidate.withIdPlaceholders(), port)) {
                    matches.add(new WorkingRequests(candidate, port));
                    return true;
                  }
                }
              }
              // Let a store that applies one write per heartbeat catch up.
              Polling.pause(RETRY_PAUSE);
              return false;
            });
    if (matches.isEmpty()) {
      RequestPair likeliest = candidates.isEmpty() ? userExamples : candidates.getFirst();
      throw new BadArguments(
          "no server returned what --write wrote: to the write it %s, to the read it %s"
              .formatted(
                  send(likeliest.write(), ports.getFirst(), nextKey),
                  send(likeliest.read(), ports.getFirst(), nextKey)));
    }
    // Skip all keys that one attempt may have used: two for each candidate and port.
    nextKey = firstKey + 2L * candidates.size() * ports.size();
    return matches.getFirst();
  }

  /**
   * Lists the guesses for which tokens are the key and the value, last tokens first. The key
   * appears in both examples; the value appears only in the write.
   */
  private List<RequestPair> candidates() throws BadArguments {
    List<String> writeTokens = withIdPlaceholder(userExamples.write()).candidateTokens().reversed();
    List<String> readTokens = withIdPlaceholder(userExamples.read()).candidateTokens().reversed();
    List<String> keys = readTokens.stream().filter(writeTokens::contains).distinct().toList();
    BadArguments.unless(
        !keys.isEmpty(), "--write and --read have no key in common; give them the same one");
    List<RequestPair> candidates = new ArrayList<>();
    for (String key : keys) {
      String keyPlaceholder = placeholder("key", key);
      boolean keyMayAlsoBeValue =
          Collections.frequency(writeTokens, key) > Collections.frequency(readTokens, key);
      writeTokens.stream()
          .filter(it -> !readTokens.contains(it) || (it.equals(key) && keyMayAlsoBeValue))
          .distinct()
          .forEach(value ->
              candidates.add(
                  new RequestPair(
                      withKeyAndValue(key, value),
                      userExamples.read().withPlaceholder(key, keyPlaceholder))));
    }
    return candidates;
  }

  /**
   * The example write with placeholders for key and value. If the two are equal, as in {@code
   * ?key=foo&value=foo}, the second occurrence is the value. The value is then replaced first,
   * since each replacement takes the last occurrence.
   */
  private ExampleRequest withKeyAndValue(String key, String value) {
    String keyPlaceholder = placeholder("key", key);
    String valuePlaceholder = placeholder("value", value);
    return key.equals(value)
        ? userExamples
            .write()
            .withPlaceholder(value, valuePlaceholder)
            .withPlaceholder(key, keyPlaceholder)
        : userExamples
            .write()
            .withPlaceholder(key, keyPlaceholder)
            .withPlaceholder(value, valuePlaceholder);
  }

  /**
   * Returns the placeholder for a token, marked as Base64 if the token looks encoded. Protobuf's
   * JSON encodes bytes that way: {@code "Zm9v"} is {@code foo}.
   */
  private String placeholder(String name, String token) {
    return placeholder(name, token, userExamples.write());
  }

  static String placeholder(String name, String token, ExampleRequest example) {
    int base64Padding = Math.floorMod(-token.length(), 4);
    String padded = token + "=".repeat(base64Padding);
    boolean isBase64 =
        padded.matches("[A-Za-z0-9+]+={0,2}")
            && example.text().contains('"' + padded + '"')
            && Base64Text.decode(padded).matches("[\\w /.:!-]+");
    return "{" + name + (isBase64 ? TextTemplate.BASE64_MODIFIER : "") + "}";
  }

  /** Tests a guess: a written key must return the value, and an unwritten key must not. */
  private boolean tryWriteAndRead(RequestPair requests, int port) {
    long freshKey = nextKey++;
    long unwrittenKey = nextKey++;
    return requests.write().template().isSuccess(send(requests.write(), port, freshKey).status())
        && containsProbeValue(send(requests.read(), port, freshKey))
        && !containsProbeValue(send(requests.read(), port, unwrittenKey));
  }

  static boolean containsProbeValue(Answer answer) {
    return answer.text().contains(PROBE_VALUE)
        || answer.text().contains(Base64Text.encode(PROBE_VALUE));
  }

  private Answer send(ExampleRequest request, int port, long requestKey) {
    return send(request, port, Map.of("key", "" + requestKey, "value", PROBE_VALUE));
  }

  /** Sends a request in the same way as a client of a run. */
  private Answer send(ExampleRequest request, int port, Map<String, String> arguments) {
    RequestDescription call =
        new RequestDescription(
            request.template(),
            /* mayChangeState= */ true,
            /* returnsValue= */ false,
            /* ok= */ List.of(),
            /* fail= */ List.of(),
            /* absent= */ List.of(),
            /* valueLocator= */ Optional.empty());
    lastRequestId++;
    Map<String, String> placeholderValues = new HashMap<>(arguments);
    placeholderValues.put("client", "" + port);
    placeholderValues.put(Placeholders.REQUEST_ID, "" + lastRequestId);
    RequestResult result =
        sender.sendAndCheckCompleteness(
            call,
            placeholderValues,
            request instanceof ClientCommand ? CLIENT_COMMAND_TIMEOUT : REQUEST_TIMEOUT,
            new ExchangeLog(/* lengthMax= */ 0));
    return result instanceof Answer answer
        ? answer
        : new Answer(NO_ANSWER_STATUS, /* text= */ "", result.describe());
  }
}
