package minos.app.init.watch;

import static minos.app.init.project.DescriptionText.OPEN;
import static minos.app.init.project.DescriptionText.quoted;
import static minos.app.init.watch.RequestProbe.VALUE;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minos.app.init.project.DescriptionText;
import minos.json.JsonTrees;
import minos.store.request.RequestResult.Answer;
import minos.store.request.TextTemplate;
import minos.text.Base64Text;

/**
 * Writes a request with its rules, from the answers that a probe got. A wrong rule makes a correct
 * store look wrong, so a doubtful one is only a comment.
 */
record AnswerRules(ExampleRequest request, DescriptionText text) {

  /** The word before the value and the sign after it; the rest of an answer may vary. */
  private static final Pattern AROUND_VALUE =
      Pattern.compile("(\\{key}|[A-Za-z]*)[\\p{Punct} ]*" + VALUE + "( *[^\\s\\d])?");

  /** "Not the leader" is clear, but "leadership lost" is not. */
  private static final String NOT_LEADER =
      "(?i).*((no[tn]?|wrong)[ _]?(the |a )?(leader|primary)|follower|is_?leader.*false).*";

  private static final String SUCCESS = "(?i).*(\\bok|success|true|commit|done).*";
  private static final List<String> ERRORS =
      List.of("error", "fail", "false", "timeout", "timed out", "refused");

  /** A rule for absent keys that no error is likely to fit. */
  private static final String ABSENCE = "(?i).*(404|found|exist|no.?(such|key)|nil|null|none).*";

  /** The names of fields that tell how a request went. */
  private static final String FLAG =
      "(?i)ok|.*(succe|found|exist|err|status|code|(is|not|wrong)_?leader).*";

  /**
   * @param answers for a key with a value, the leader's first
   */
  void describeRead(List<Answer> answers, long key, Answer absent, long absentKey) {
    request.describe(text, "  ", "{address}:{client}");
    Answer found = answers.getFirst();
    String place =
        describeValue(found, key)
            .replace("" + key, "" + absentKey)
            .replace(TextTemplate.BASE64, "");
    List<String> ofSuccess = commonFlags(answers.stream().filter(RequestProbe::hasValue).toList());
    if (!ofSuccess.isEmpty()) {
      text.line("  ok: " + withFlags(found, ofSuccess), "errors may have such a status, too");
    } else if (request instanceof ClientCommand && found.text().strip().equals(VALUE)) {
      text.line(
          "  ok: {status: 0, lacks: '(?i)\\b(err(or)?|warn(ing)?|failed|time(d )?out|refused)\\b'}",
          "any other output counts as the value");
    }
    Optional<Answer> refusal =
        answers.stream()
            .filter(it -> !RequestProbe.hasValue(it) && it.status() != RequestProbe.SILENT)
            .findFirst();
    Optional<Answer> likeAbsent = refusal.filter(it -> it.status() == absent.status());
    boolean isAmbiguous = likeAbsent.filter(it -> whole(it).equals(whole(absent))).isPresent();
    JsonNode value = json(absent).at(place);
    boolean isEmpty =
        isSuccess(absent)
            && flags(absent).containsAll(ofSuccess)
            && (value.isNull() || (value.isTextual() && value.asText().isBlank()));
    // An empty value means "absent" anyway.
    if (!isEmpty && absent.status() != RequestProbe.SILENT) {
      String rule = absence(absent, found, likeAbsent.filter(any -> !isAmbiguous));
      String doubt = rule.matches(ABSENCE) ? "" : OPEN + "does an error never look like this? ";
      text.line("  absent: " + rule, doubt + "For an absent key, the store " + absent);
    }
    if (isAmbiguous) {
      text.line(
          "  # %sdo followers serve reads? For a key that exists, one %s; a run counts that as a stale read"
              .formatted(OPEN, refusal.orElseThrow()));
    } else {
      refusal
          .flatMap(it -> distinguishing(it, List.of(found, absent)))
          .ifPresent(rule -> text.line("  fail: " + rule, "a follower " + refusal.orElseThrow()));
    }
  }

  /**
   * @param written the answers to writes that took effect, the leader's first
   */
  void describeWrite(List<Answer> written, List<Answer> refused) {
    request.describe(text, "  ", "{address}:{client}");
    if (request instanceof ClientCommand) {
      text.line(
          "  # "
              + OPEN
              + "does this client retry? A write that it sends twice makes a correct store look"
              + " wrong, so turn its retries off");
    }
    Answer success = written.getFirst();
    Optional<Answer> refusal =
        refused.stream().filter(it -> it.status() != RequestProbe.SILENT).findFirst();
    success(written.stream().filter(this::isSuccess).toList(), refusal.filter(this::isSuccess))
        .ifPresent(
            rule -> text.line("  ok: " + rule, "after any other answer, the outcome is unknown"));
    refusal
        .flatMap(it -> distinguishing(it, List.of(success)))
        .ifPresent(rule ->
            text.line(
                (rule.matches(NOT_LEADER) ? "  " : "  # ") + "fail: " + rule,
                OPEN
                    + "does such a write never take effect? It did not when a follower "
                    + refusal.orElseThrow()));
  }

  /** Many clients and gRPC services report their errors with the status of a success. */
  private Optional<String> success(List<Answer> written, Optional<Answer> refusal) {
    if (written.isEmpty()) {
      return Optional.empty();
    }
    Answer first = written.getFirst();
    List<String> flags = commonFlags(written);
    if (!flags.isEmpty() && refusal.filter(it -> flags(it).containsAll(flags)).isEmpty()) {
      return Optional.of(withFlags(first, flags));
    }
    if (refusal.isPresent()) {
      return distinguishing(first, List.of(refusal.get())).or(() -> Optional.of(whole(first)));
    }
    boolean isSteady = written.stream().map(this::whole).distinct().count() == 1;
    if (isSteady && first.text().strip().matches("[^\\d\\n]{1,40}")) {
      return Optional.of(whole(first));
    }
    return request instanceof ClientCommand
        ? Optional.of(withoutErrors(written))
        : Optional.empty();
  }

  /**
   * For a client whose output varies: a word of success that it always prints, and no word of an
   * error.
   */
  private static String withoutErrors(List<Answer> written) {
    String has =
        phrases(written.getFirst())
            .filter(it ->
                it.matches(SUCCESS) && written.stream().allMatch(each -> all(each).contains(it)))
            .findFirst()
            .map("has: '\\b%s\\b', "::formatted)
            .orElse("");
    String lacks =
        ERRORS.stream()
            .filter(word ->
                written.stream().noneMatch(it -> all(it).toLowerCase(Locale.ROOT).contains(word)))
            .collect(Collectors.joining("|"));
    return "{status: 0, %slacks: '(?i)%s'}".formatted(has, lacks);
  }

  /** Returns its JSON pointer; empty if it has none. */
  private String describeValue(Answer found, long key) {
    Optional<String> pointer = pointer(json(found));
    Matcher around = AROUND_VALUE.matcher(found.text().replace("" + key, "{key}"));
    if (pointer.isEmpty() && found.text().lines().anyMatch(line -> line.strip().equals(VALUE))) {
      text.line(
          "  # "
              + OPEN
              + "can it print only the value? Turn off its log, which would count as a part of the"
              + " value");
    } else if (pointer.isEmpty() && around.find()) {
      text.line(
          "  value: " + quoted(around.group().replace(VALUE, "{value}")), "the store " + found);
    } else if (pointer.isEmpty()) {
      text.line("  # value: /value", OPEN + "where is " + VALUE + " in what the store " + found);
    } else if (!pointer.get().isEmpty()) {
      text.line("  value: " + quoted(pointer.get().replace("" + key, "{key}")));
    }
    return pointer.orElse("");
  }

  /**
   * Only "not found" describes it alone, if no refusal has that status; other errors share theirs.
   */
  private String absence(Answer absent, Answer found, Optional<Answer> refusal) {
    String status = request.statusName(absent.status());
    if (refusal.isEmpty() && List.of("404", "NOT_FOUND").contains(status)) {
      return status;
    }
    List<Answer> rivals = Stream.concat(Stream.of(found), refusal.stream()).toList();
    List<String> flags = flags(absent);
    boolean isNamed = phrases(absent).anyMatch(it -> it.matches("(?i).*no.*(found|exist).*"));
    if (!isNamed && rivals.stream().noneMatch(it -> flags(it).containsAll(flags))) {
      return withFlags(absent, flags);
    }
    // Protobuf's JSON leaves out an optional field that is not set, such as the value.
    Optional<String> withoutField =
        json(found)
            .propertyStream()
            .map(Map.Entry::getKey)
            .filter(it -> refusal.isEmpty() && json(absent).isObject() && !json(absent).has(it))
            .findFirst()
            .map(it -> "{status: %s, lacks: '\"%s\"'}".formatted(status, it));
    Optional<String> emptyList =
        Optional.of(rule(absent, "\\[]"))
            .filter(any ->
                absent.text().contains("[]")
                    && rivals.stream().noneMatch(it -> it.text().contains("[]")));
    return distinguishing(absent, rivals)
        .or(() -> emptyList)
        .or(() -> withoutField)
        .or(() -> lineWithKey(absent))
        .orElse(whole(absent));
  }

  /**
   * A rule that fits an answer and none of some others: its status with words or a flag that they
   * lack, those about the leader first.
   */
  private Optional<String> distinguishing(Answer answer, List<Answer> others) {
    Stream<String> words =
        phrases(answer).filter(it -> others.stream().noneMatch(other -> all(other).contains(it)));
    Stream<String> flags =
        flags(answer).stream()
            .filter(it ->
                it.matches(".*(true|false)")
                    && others.stream().noneMatch(other -> flags(other).contains(it)));
    boolean hasOwnStatus = others.stream().noneMatch(it -> it.status() == answer.status());
    return Stream.concat(words, flags)
        .max(
            Comparator.comparing((String it) ->
                    it.matches(NOT_LEADER) || it.matches("(?i).*no.*(leader|found|exist).*"))
                .thenComparingInt(String::length))
        .map(it -> rule(answer, it))
        .or(() -> Optional.of(request.statusName(answer.status())).filter(any -> hasOwnStatus));
  }

  /** For a client that prints a log around its answer: the rest of the last line with the key. */
  private Optional<String> lineWithKey(Answer answer) {
    boolean hasLog =
        answer.text().strip().contains("\n")
            && answer.text().matches("(?s).*\\d\\d:\\d\\d:\\d\\d.*");
    return Pattern.compile("\\b" + RequestProbe.ANY_KEY + "\\b(.+)")
        .matcher(hasLog ? answer.text() : "")
        .results()
        .reduce((earlier, later) -> later)
        .map(it -> rule(answer, "(?m)" + Pattern.quote(it.group(1)) + "$"));
  }

  /** Fits only this answer, with any key in place of a probe's, and any leader or term. */
  private String whole(Answer answer) {
    String same =
        Pattern.quote(answer.text().strip())
            .replaceAll(RequestProbe.ANY_KEY, "\\\\E\\\\d+\\\\Q")
            .replaceAll("(?i)((?:leader|term)[a-z_]*\\W+[a-z-]*)\\d+", "$1\\\\E\\\\d+\\\\Q");
    return answer.text().isBlank()
        ? "{status: %s, lacks: '\\S'}".formatted(request.statusName(answer.status()))
        : rule(answer, "^\\s*" + same + "\\s*$");
  }

  private String withFlags(Answer answer, List<String> flags) {
    return rule(answer, String.join(".*", flags));
  }

  private String rule(Answer answer, String regex) {
    return "{status: %s, has: '%s'}"
        .formatted(
            request.statusName(answer.status()),
            regex.replace("'", "''").replace("\n", "\\E\\n\\Q"));
  }

  /** A regular expression for each field such as {@code "success": true} or {@code "error": ""}. */
  private static List<String> flags(Answer answer) {
    return json(answer)
        .propertyStream()
        .filter(it ->
            it.getKey().matches(FLAG)
                && it.getKey().matches("\\w+")
                && it.getValue().toString().matches("true|false|null|\\d{1,3}|\"[A-Za-z_ ]*\""))
        .map(it -> "\"%s\": *%s".formatted(it.getKey(), it.getValue()))
        .toList();
  }

  private static List<String> commonFlags(List<Answer> answers) {
    return answers.stream()
        .limit(1)
        .flatMap(first -> flags(first).stream())
        .filter(flag -> answers.stream().allMatch(it -> flags(it).contains(flag)))
        .toList();
  }

  /** Its words, without those in Base64 or in names such as {@code node2}. */
  private static Stream<String> phrases(Answer answer) {
    return Pattern.compile("\\b[A-Za-z_][A-Za-z_ ]*[A-Za-z]\\b")
        .matcher(all(answer))
        .results()
        .map(MatchResult::group);
  }

  private static String all(Answer answer) {
    return answer.text() + "\n" + answer.errors();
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

  private boolean isSuccess(Answer answer) {
    return request.template().isSuccess(answer.status());
  }
}
