package minos.external;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import minos.history.write.JsonLines;
import minos.model.Call;
import minos.model.ExternalModel;
import minos.model.Next;
import minos.model.NondeterministicModel;
import org.jspecify.annotations.Nullable;

/**
 * A model that queries a program for the state after a call, and caches the answers. Thread-safe.
 *
 * <p>States are JSON with sorted keys, so that equal states are equal strings.
 */
public final class ProgramModel
    implements NondeterministicModel<String>, ExternalModel<Set<String>> {
  private static final String NIL_JSON = "null";
  private static final String IMPOSSIBLE = "impossible";
  private static final long CACHED_CHARACTERS_MAX = 1L << 25;

  private final String name;
  private final UserProgram program;
  private final ModelProcess<Next<String>> process;
  private final Map<String, Next<String>> nextByRequest = new HashMap<>();
  private final Map<String, Next<String>> nextByAnswer = new HashMap<>();

  /** Caches each call's JSON, since the search tries the same call in many states. */
  private final IdentityHashMap<Call, String> jsonByCall = new IdentityHashMap<>();

  private long cachedCharacters;

  public ProgramModel(String name, UserProgram program) {
    this.name = name;
    this.program = program;
    this.process =
        new ModelProcess<>(program, line -> nextByAnswer.computeIfAbsent(line, this::parse));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public Set<String> initial() {
    return Set.of(NIL_JSON);
  }

  @Override
  public boolean needsProcess() {
    return true;
  }

  @Override
  public synchronized Next<String> next(String state, Call call) {
    String request = request(state, call);
    Next<String> cached = nextByRequest.get(request);
    return cached != null ? cached : query(List.of(request)).getFirst();
  }

  @Override
  public synchronized void prefetch(Set<String> states, List<Call> calls) {
    List<String> requests = new ArrayList<>();
    for (String state : states) {
      for (Call call : calls) {
        requests.add(request(state, call));
      }
    }
    requests.removeIf(nextByRequest::containsKey);
    List<Next<String>> unused = query(requests); // fills the cache
  }

  private List<Next<String>> query(List<String> requests) {
    List<Next<String>> answers = process.query(requests);
    for (int i = 0; i < requests.size(); i++) {
      nextByRequest.put(requests.get(i), answers.get(i));
      cachedCharacters += requests.get(i).length();
    }
    return answers;
  }

  /** Builds a request line: {@code {"state":1,"process":0,"f":"read","value":null,"result":1}}. */
  private String request(String state, Call call) {
    if (cachedCharacters > CACHED_CHARACTERS_MAX) {
      List.of(nextByRequest, nextByAnswer, jsonByCall).forEach(Map::clear);
      cachedCharacters = 0;
    }
    return "{\"state\":" + state + jsonByCall.computeIfAbsent(call, this::serialize);
  }

  /** Returns the part of a request after the state: a comma, the fields, the closing brace. */
  private String serialize(Call call) {
    // A call's argument carries its client process, except when ProgramWorkload tries the model
    // out.
    Call.ByProcess byProcess =
        call.argument() instanceof Call.ByProcess wrapped
            ? wrapped
            : new Call.ByProcess(/* process= */ 0, call.argument());
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("process", (long) byProcess.process());
    fields.put("f", call.f());
    fields.put("value", byProcess.argument());
    if (call.known()) {
      fields.put("result", call.result());
    }
    String json = "," + JsonLines.toJson(fields).substring("{".length());
    cachedCharacters += json.length();
    return json;
  }

  private Next<String> parse(String line) {
    Object answer = program.toValue(line);
    if (IMPOSSIBLE.equals(answer)) {
      return Next.impossible(/* reason= */ "");
    }
    Map<?, ?> singleField = answer instanceof Map<?, ?> map && map.size() == 1 ? map : Map.of();
    if (singleField.containsKey("state")) {
      return Next.state(JsonLines.toJson(singleField.get("state")));
    }
    if (singleField.get("states") instanceof List<?> states) {
      return Next.anyOf(states.stream().map(JsonLines::toJson).toList());
    }
    if (singleField.get(IMPOSSIBLE) instanceof String reason) {
      return Next.impossible(reason);
    }
    throw program.badLineError(
        line,
        "not {\"state\": ...} or \"impossible\", nor {\"states\": [...]} or {\"impossible\":"
            + " \"why\"}");
  }

  /** Stops the program, and returns why its answers cannot be trusted; empty if they can. */
  @Override
  public Optional<String> whyUntrustworthy() {
    return process.finish();
  }

  @Override
  public String describeState(String state) {
    return state.equals(NIL_JSON) ? "nil" : UserProgram.abbreviate(state);
  }
}
