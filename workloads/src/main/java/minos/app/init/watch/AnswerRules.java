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
 * Writes a request and the rules that classify its answers, derived from the answers to a probe. A
 * wrong rule makes a correct store look wrong, so a doubtful rule is commented out.
 */
record AnswerRules(ExampleRequest request, DescriptionText text) {

  /**
   * Matches the value with the word before it and the character after it; the rest of an answer may
   * vary.
   */
  private static final Pattern AROUND_VALUE =
      Pattern.compile("(\\{key}|[A-Za-z]*)[\\p{Punct} ]*" + VALUE + "( *[^\\s\\d])?");

  /** "Not the leader" is clear, but "leadership lost" is not. */
  private static final String NOT_LEADER =
      "(?i).*((no[tn]?|wrong)[ _]?(the |a )?(leader|primary)|follower|is_?leader.*false).*";

  private static final String SUCCESS = "(?i).*(\\bok|success|true|commit|done).*";
  private static final List<String> ERROR_WORDS =
      List.of("error", "fail", "false", "timeout", "timed out", "refused");

  /** Matches rules for absent keys that are unlikely to match an error, too. */
  private static final String ABSENCE = "(?i).*(404|found|exist|no.?(such|key)|nil|null|none).*";

  /** Matches the names of fields that report success or failure. */
  private static final String STATUS_FIELD_REGEX =
      "(?i)ok|.*(succe|found|exist|err|status|code|(is|not|wrong)_?leader).*";

  /**
   * Writes the read request and its rules.
   *
   * @param answers the answers for a key that has a value, the leader's first
   */
  void describeRead(List<Answer> answers, long key, Answer absent, long absentKey) {
    request.describe(text, "  ", "{address}:{client}");
    Answer valueAnswer = answers.getFirst();
    String valuePointer =
        describeValue(valueAnswer, key)
            .replace("" + key, "" + absentKey)
            .replace(TextTemplate.BASE64, "");
    List<String> successFlags =
        commonFlags(answers.stream().filter(RequestProbe::hasValue).toList());
    if (!successFlags.isEmpty()) {
      text.line(
          "  ok: " + flagsRule(valueAnswer, successFlags), "errors may have such a status, too");
    } else if (request instanceof ClientCommand && valueAnswer.text().strip().equals(VALUE)) {
      text.line(
          "  ok: {status: 0, lacks: '(?i)\\b(err(or)?|warn(ing)?|failed|time(d )?out|refused)\\b'}",
          "any other output counts as the value");
    }
    Optional<Answer> refusal =
        answers.stream()
            .filter(
                it -> !RequestProbe.hasValue(it) && it.status() != RequestProbe.NO_ANSWER_STATUS)
            .findFirst();
    Optional<Answer> sameStatusRefusal = refusal.filter(it -> it.status() == absent.status());
    boolean isAmbiguous =
        sameStatusRefusal.filter(it -> exactRule(it).equals(exactRule(absent))).isPresent();
    JsonNode value = json(absent).at(valuePointer);
    boolean isEmpty =
        isSuccess(absent)
            && flags(absent).containsAll(successFlags)
            && (value.isNull() || (value.isTextual() && value.asText().isBlank()));
    // An empty value means "absent" anyway.
    if (!isEmpty && absent.status() != RequestProbe.NO_ANSWER_STATUS) {
      String rule = absenceRule(absent, valueAnswer, sameStatusRefusal.filter(any -> !isAmbiguous));
      String doubt = rule.matches(ABSENCE) ? "" : OPEN + "does an error never look like this? ";
      text.line("  absent: " + rule, doubt + "For an absent key, the store " + absent);
    }
    if (isAmbiguous) {
      text.line(
          "  # %sdo followers serve reads? For a key that exists, one %s; a run counts that as a stale read"
              .formatted(OPEN, refusal.orElseThrow()));
    } else {
      refusal
          .flatMap(it -> distinguishingRule(it, List.of(valueAnswer, absent)))
          .ifPresent(rule -> text.line("  fail: " + rule, "a follower " + refusal.orElseThrow()));
    }
  }

  /**
   * Writes the write request and its rules.
   *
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
        refused.stream().filter(it -> it.status() != RequestProbe.NO_ANSWER_STATUS).findFirst();
    successRule(written.stream().filter(this::isSuccess).toList(), refusal.filter(this::isSuccess))
        .ifPresent(
            rule -> text.line("  ok: " + rule, "after any other answer, the outcome is unknown"));
    refusal
        .flatMap(it -> distinguishingRule(it, List.of(success)))
        .ifPresent(rule ->
            text.line(
                (rule.matches(NOT_LEADER) ? "  " : "  # ") + "fail: " + rule,
                OPEN
                    + "does such a write never take effect? It did not when a follower "
                    + refusal.orElseThrow()));
  }

  /** Many clients and gRPC services report their errors with the status of a success. */
  private Optional<String> successRule(List<Answer> written, Optional<Answer> refusal) {
    if (written.isEmpty()) {
      return Optional.empty();
    }
    Answer first = written.getFirst();
    List<String> flags = commonFlags(written);
    if (!flags.isEmpty() && refusal.filter(it -> flags(it).containsAll(flags)).isEmpty()) {
      return Optional.of(flagsRule(first, flags));
    }
    if (refusal.isPresent()) {
      return distinguishingRule(first, List.of(refusal.get()))
          .or(() -> Optional.of(exactRule(first)));
    }
    boolean areIdentical = written.stream().map(this::exactRule).distinct().count() == 1;
    if (areIdentical && first.text().strip().matches("[^\\d\\n]{1,40}")) {
      return Optional.of(exactRule(first));
    }
    return request instanceof ClientCommand ? Optional.of(noErrorRule(written)) : Optional.empty();
  }

  /**
   * A rule for a client whose output varies: it requires a success word that the client always
   * prints, and forbids error words.
   */
  private static String noErrorRule(List<Answer> written) {
    String has =
        phrases(written.getFirst())
            .filter(it ->
                it.matches(SUCCESS)
                    && written.stream().allMatch(each -> fullOutput(each).contains(it)))
            .findFirst()
            .map("has: '\\b%s\\b', "::formatted)
            .orElse("");
    String lacks =
        ERROR_WORDS.stream()
            .filter(word ->
                written.stream()
                    .noneMatch(it -> fullOutput(it).toLowerCase(Locale.ROOT).contains(word)))
            .collect(Collectors.joining("|"));
    return "{status: 0, %slacks: '(?i)%s'}".formatted(has, lacks);
  }

  /**
   * Writes where an answer contains the value, and returns the value's JSON pointer; empty if there
   * is none.
   */
  private String describeValue(Answer valueAnswer, long key) {
    Optional<String> pointer = pointer(json(valueAnswer));
    Matcher around = AROUND_VALUE.matcher(valueAnswer.text().replace("" + key, "{key}"));
    if (pointer.isEmpty()
        && valueAnswer.text().lines().anyMatch(line -> line.strip().equals(VALUE))) {
      text.line(
          "  # "
              + OPEN
              + "can it print only the value? Turn off its log, which would count as a part of the"
              + " value");
    } else if (pointer.isEmpty() && around.find()) {
      text.line(
          "  value: " + quoted(around.group().replace(VALUE, "{value}")),
          "the store " + valueAnswer);
    } else if (pointer.isEmpty()) {
      text.line(
          "  # value: /value", OPEN + "where is " + VALUE + " in what the store " + valueAnswer);
    } else if (!pointer.get().isEmpty()) {
      text.line("  value: " + quoted(pointer.get().replace("" + key, "{key}")));
    }
    return pointer.orElse("");
  }

  /**
   * Returns the rule for an absent key. The status alone suffices only if it is "not found" and no
   * refusal has it; any other status is shared with errors.
   */
  private String absenceRule(Answer absent, Answer valueAnswer, Optional<Answer> refusal) {
    String status = request.statusName(absent.status());
    if (refusal.isEmpty() && List.of("404", "NOT_FOUND").contains(status)) {
      return status;
    }
    List<Answer> otherAnswers = Stream.concat(Stream.of(valueAnswer), refusal.stream()).toList();
    List<String> flags = flags(absent);
    boolean mentionsAbsence =
        phrases(absent).anyMatch(it -> it.matches("(?i).*no.*(found|exist).*"));
    if (!mentionsAbsence && otherAnswers.stream().noneMatch(it -> flags(it).containsAll(flags))) {
      return flagsRule(absent, flags);
    }
    // Protobuf's JSON leaves out an optional field that is not set, such as the value.
    Optional<String> withoutField =
        json(valueAnswer)
            .propertyStream()
            .map(Map.Entry::getKey)
            .filter(it -> refusal.isEmpty() && json(absent).isObject() && !json(absent).has(it))
            .findFirst()
            .map(it -> "{status: %s, lacks: '\"%s\"'}".formatted(status, it));
    Optional<String> emptyList =
        Optional.of(rule(absent, "\\[]"))
            .filter(any ->
                absent.text().contains("[]")
                    && otherAnswers.stream().noneMatch(it -> it.text().contains("[]")));
    return distinguishingRule(absent, otherAnswers)
        .or(() -> emptyList)
        .or(() -> withoutField)
        .or(() -> lineWithKey(absent))
        .orElse(exactRule(absent));
  }

  /**
   * A rule that matches one answer but none of the others: its status, plus a phrase or flag that
   * the others lack. Phrases about the leader are preferred.
   */
  private Optional<String> distinguishingRule(Answer answer, List<Answer> others) {
    Stream<String> words =
        phrases(answer)
            .filter(it -> others.stream().noneMatch(other -> fullOutput(other).contains(it)));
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

  /**
   * A rule that matches exactly this answer, except that the key, the leader and the term may
   * differ.
   */
  private String exactRule(Answer answer) {
    String answerRegex =
        Pattern.quote(answer.text().strip())
            .replaceAll(RequestProbe.ANY_KEY, "\\\\E\\\\d+\\\\Q")
            .replaceAll("(?i)((?:leader|term)[a-z_]*\\W+[a-z-]*)\\d+", "$1\\\\E\\\\d+\\\\Q");
    return answer.text().isBlank()
        ? "{status: %s, lacks: '\\S'}".formatted(request.statusName(answer.status()))
        : rule(answer, "^\\s*" + answerRegex + "\\s*$");
  }

  private String flagsRule(Answer answer, List<String> flags) {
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
            it.getKey().matches(STATUS_FIELD_REGEX)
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

  /**
   * The phrases of an answer, without letters inside Base64 or inside names such as {@code node2}.
   */
  private static Stream<String> phrases(Answer answer) {
    return Pattern.compile("\\b[A-Za-z_][A-Za-z_ ]*[A-Za-z]\\b")
        .matcher(fullOutput(answer))
        .results()
        .map(MatchResult::group);
  }

  private static String fullOutput(Answer answer) {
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
