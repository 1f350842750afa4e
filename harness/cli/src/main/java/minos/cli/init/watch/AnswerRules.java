package minos.cli.init.watch;

import static minos.cli.init.project.DescriptionText.OPEN_QUESTION_PREFIX;
import static minos.cli.init.project.DescriptionText.quoted;
import static minos.cli.init.watch.RequestProbe.PROBE_VALUE;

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
import minos.cli.init.project.DescriptionText;
import minos.json.JsonTrees;
import minos.store.request.RequestResult.Answer;
import minos.store.request.TextTemplate;
import minos.text.Base64Text;
import tools.jackson.databind.JsonNode;

/**
 * Infers the rules that classify a request's responses (ok, fail, absent) from the responses to
 * trial requests, and writes them to the store description. A wrong rule causes false violations,
 * so uncertain rules are commented out. The <em>probe value</em> is what the trial writes stored. A
 * <em>flag</em> is a regex for a JSON status field, such as {@code "success": true}.
 */
record AnswerRules(ExampleRequest request, DescriptionText text) {

  /**
   * Matches the probe value with the word before it and the character after it, as in {@code
   * value=73519046;}. The rest of a response may vary.
   */
  private static final Pattern AROUND_VALUE =
      Pattern.compile("(\\{key}|[A-Za-z]*)[\\p{Punct} ]*" + PROBE_VALUE + "( *[^\\s\\d])?");

  /**
   * Matches definite rejections such as "not the leader", but not the indeterminate "leadership
   * lost".
   */
  private static final String NOT_LEADER_REGEX =
      "(?i).*((no[tn]?|wrong)[ _]?(the |a )?(leader|primary)|follower|is_?leader.*false).*";

  private static final String SUCCESS_REGEX = "(?i).*(\\bok|success|true|commit|done).*";
  private static final List<String> ERROR_WORDS =
      List.of("error", "fail", "false", "timeout", "timed out", "refused");

  /** Matches a rule that clearly means "key not found" rather than an error. */
  private static final String NOT_FOUND_REGEX =
      "(?i).*(404|found|exist|no.?(such|key)|nil|null|none).*";

  /** Matches the names of fields that report success or failure. */
  private static final String STATUS_FIELD_REGEX =
      "(?i)ok|.*(succe|found|exist|err|status|code|(is|not|wrong)_?leader).*";

  /**
   * Writes the read request and its rules.
   *
   * @param answers the responses for an existing key, starting with the leader's
   * @param absentAnswer the response for {@code absentKey}, which does not exist
   */
  void describeRead(List<Answer> answers, long key, Answer absentAnswer, long absentKey) {
    request.writeTo(text, /* indent= */ "  ", "{address}:{client}");
    Answer valueAnswer = answers.getFirst();
    String absentValuePointer =
        describeValue(valueAnswer, key)
            .replace("" + key, "" + absentKey)
            .replace(TextTemplate.BASE64_MODIFIER, "");
    List<String> successFlags =
        commonStatusFlags(answers.stream().filter(RequestProbe::containsProbeValue).toList());
    // A store that gives a missing key the status of a success may do the same for errors.
    boolean mayHideErrors = request instanceof ClientCommand || isSuccess(absentAnswer);
    if (!successFlags.isEmpty()) {
      text.line(
          "  ok: " + flagsRule(valueAnswer, successFlags), "errors may have such a status, too");
    } else if (mayHideErrors && valueAnswer.text().strip().equals(PROBE_VALUE)) {
      text.line(
          "  ok: {status: %s, lacks: '(?i)\\b(err(or)?|warn(ing)?|failed|time(d )?out|refused)\\b'}"
              .formatted(request.statusName(valueAnswer.status())),
          "any other output counts as the value");
    }
    Optional<Answer> refusal =
        answers.stream()
            .filter(it ->
                !RequestProbe.containsProbeValue(it)
                    && it.status() != RequestProbe.NO_ANSWER_STATUS)
            .findFirst();
    Optional<Answer> sameStatusRefusal = refusal.filter(it -> it.status() == absentAnswer.status());
    boolean refusalLooksAbsent =
        sameStatusRefusal.filter(it -> exactRule(it).equals(exactRule(absentAnswer))).isPresent();
    JsonNode value = json(absentAnswer).at(absentValuePointer);
    boolean hasEmptyValue =
        isSuccess(absentAnswer)
            && statusFlags(absentAnswer).containsAll(successFlags)
            && (value.isNull() || (value.isString() && value.asString("").isBlank()));
    // An empty value needs no rule, since Minos reads it as "absent" anyway.
    if (!hasEmptyValue && absentAnswer.status() != RequestProbe.NO_ANSWER_STATUS) {
      String rule =
          absenceRule(
              absentAnswer, valueAnswer, refusalLooksAbsent ? Optional.empty() : sameStatusRefusal);
      String question =
          rule.matches(NOT_FOUND_REGEX)
              ? ""
              : OPEN_QUESTION_PREFIX + "does an error never look like this? ";
      text.line("  absent: " + rule, question + "For an absent key, the store " + absentAnswer);
    }
    if (refusalLooksAbsent) {
      text.question(
          "  ",
          "do followers serve reads? For a key that exists, one %s; a run counts that as a stale read"
              .formatted(refusal.orElseThrow()));
    } else {
      refusal
          .flatMap(it -> distinguishingRule(it, List.of(valueAnswer, absentAnswer)))
          .ifPresent(rule -> text.line("  fail: " + rule, "a follower " + refusal.orElseThrow()));
    }
  }

  /**
   * Writes the write request and its rules.
   *
   * @param appliedWrites the responses to writes that took effect, starting with the leader's
   */
  void describeWrite(List<Answer> appliedWrites, List<Answer> refusedWrites) {
    request.writeTo(text, /* indent= */ "  ", "{address}:{client}");
    if (request instanceof ClientCommand) {
      text.question(
          "  ",
          "does this client retry? A write that it sends twice makes a correct store look"
              + " wrong, so turn its retries off");
    }
    Answer success = appliedWrites.getFirst();
    Optional<Answer> refusal =
        refusedWrites.stream()
            .filter(it -> it.status() != RequestProbe.NO_ANSWER_STATUS)
            .findFirst();
    successRule(
            appliedWrites.stream().filter(this::isSuccess).toList(),
            refusal.filter(this::isSuccess))
        .ifPresent(
            rule -> text.line("  ok: " + rule, "after any other answer, the outcome is unknown"));
    refusal
        .flatMap(it -> distinguishingRule(it, List.of(success)))
        .ifPresent(rule ->
            // A leader that steps down may say the same of a write that later takes effect.
            text.line(
                "  # fail: " + rule,
                OPEN_QUESTION_PREFIX
                    + "does such a write never take effect? It did not when a follower "
                    + refusal.orElseThrow()));
  }

  /**
   * Infers the {@code ok} rule. The status is not enough: many clients and gRPC services report
   * errors with a success status.
   */
  Optional<String> successRule(List<Answer> appliedWrites, Optional<Answer> refusal) {
    if (appliedWrites.isEmpty()) {
      return Optional.empty();
    }
    Answer first = appliedWrites.getFirst();
    List<String> flags = commonStatusFlags(appliedWrites);
    boolean refusalHasFlags = refusal.isPresent() && statusFlags(refusal.get()).containsAll(flags);
    if (!flags.isEmpty() && !refusalHasFlags) {
      return Optional.of(flagsRule(first, flags));
    }
    if (refusal.isPresent()) {
      return distinguishingRule(first, List.of(refusal.get()))
          .or(() -> Optional.of(exactRule(first)));
    }
    boolean areIdentical = appliedWrites.stream().map(this::exactRule).distinct().count() == 1;
    boolean isShortLineWithoutDigits = first.text().strip().matches("[^\\d\\n]{1,40}");
    if (areIdentical && isShortLineWithoutDigits) {
      return Optional.of(exactRule(first));
    }
    return request instanceof ClientCommand
        ? Optional.of(noErrorRule(appliedWrites))
        : Optional.empty();
  }

  /**
   * The {@code ok} rule for a client whose output varies. It forbids error words, and requires a
   * success word if all samples share one.
   */
  private static String noErrorRule(List<Answer> appliedWrites) {
    String requiredWordClause =
        phrases(appliedWrites.getFirst())
            .filter(it ->
                it.matches(SUCCESS_REGEX)
                    && appliedWrites.stream().allMatch(each -> fullOutput(each).contains(it)))
            .findFirst()
            .map("has: '\\b%s\\b', "::formatted)
            .orElse("");
    String errorRegex =
        ERROR_WORDS.stream()
            .filter(word ->
                appliedWrites.stream()
                    .noneMatch(it -> fullOutput(it).toLowerCase(Locale.ROOT).contains(word)))
            .collect(Collectors.joining("|"));
    return "{status: 0, %slacks: '(?i)%s'}".formatted(requiredWordClause, errorRegex);
  }

  /**
   * Writes the {@code value} key, which locates the value in a response. Returns its JSON pointer,
   * or an empty string.
   */
  private String describeValue(Answer valueAnswer, long key) {
    Optional<String> pointer = valuePointer(json(valueAnswer));
    Matcher valueContext = AROUND_VALUE.matcher(valueAnswer.text().replace("" + key, "{key}"));
    boolean isValueOnOwnLine =
        valueAnswer.text().lines().anyMatch(line -> line.strip().equals(PROBE_VALUE));
    if (pointer.isEmpty() && isValueOnOwnLine) {
      text.question(
          "  ",
          "can it print only the value? Turn off its log, which would count as a part of the"
              + " value");
    } else if (pointer.isEmpty() && valueContext.find()) {
      text.line(
          "  value: " + quoted(valueContext.group().replace(PROBE_VALUE, "{value}")),
          "the store " + valueAnswer);
    } else if (pointer.isEmpty()) {
      text.line(
          "  # value: /value",
          OPEN_QUESTION_PREFIX + "where is " + PROBE_VALUE + " in what the store " + valueAnswer);
    } else if (!pointer.get().isEmpty()) { // the pointer "" means the whole response, the default
      text.line("  value: " + quoted(pointer.get().replace("" + key, "{key}")));
    }
    return pointer.orElse("");
  }

  /**
   * Infers the {@code absent} rule. A "not found" status suffices, unless a follower's refusal has
   * that status too. Any other status could also mean an error.
   */
  private String absenceRule(Answer absentAnswer, Answer valueAnswer, Optional<Answer> refusal) {
    String status = request.statusName(absentAnswer.status());
    if (refusal.isEmpty() && List.of("404", "NOT_FOUND").contains(status)) {
      return status;
    }
    List<Answer> otherAnswers = Stream.concat(Stream.of(valueAnswer), refusal.stream()).toList();
    List<String> flags = statusFlags(absentAnswer);
    boolean mentionsAbsence =
        phrases(absentAnswer).anyMatch(it -> it.matches("(?i).*no.*(found|exist).*"));
    boolean hasUniqueFlags =
        otherAnswers.stream().noneMatch(it -> statusFlags(it).containsAll(flags));
    if (!mentionsAbsence && hasUniqueFlags) {
      return flagsRule(absentAnswer, flags);
    }
    // Protobuf's JSON leaves out an optional field that is not set, such as the value.
    Optional<String> missingFieldRule =
        json(valueAnswer)
            .propertyStream()
            .map(Map.Entry::getKey)
            .filter(it ->
                refusal.isEmpty() && json(absentAnswer).isObject() && !json(absentAnswer).has(it))
            .findFirst()
            .map(it -> "{status: %s, lacks: '\"%s\"'}".formatted(status, it));
    boolean hasUniqueEmptyList =
        absentAnswer.text().contains("[]")
            && otherAnswers.stream().noneMatch(it -> it.text().contains("[]"));
    return distinguishingRule(absentAnswer, otherAnswers)
        .or(() -> hasUniqueEmptyList ? Optional.of(rule(absentAnswer, "\\[]")) : Optional.empty())
        .or(() -> missingFieldRule)
        .or(() -> keyLineRule(absentAnswer))
        .orElse(exactRule(absentAnswer));
  }

  /**
   * A rule that matches {@code answer} but none of {@code others}. It combines the status with a
   * unique phrase or flag, preferring phrases like "not leader".
   */
  Optional<String> distinguishingRule(Answer answer, List<Answer> others) {
    Stream<String> uniquePhrases =
        phrases(answer)
            .filter(it -> others.stream().noneMatch(other -> fullOutput(other).contains(it)));
    Stream<String> uniqueBooleanFlags =
        statusFlags(answer).stream()
            .filter(it ->
                it.matches(".*(true|false)")
                    && others.stream().noneMatch(other -> statusFlags(other).contains(it)));
    boolean hasUniqueStatus = others.stream().noneMatch(it -> it.status() == answer.status());
    return Stream.concat(uniquePhrases, uniqueBooleanFlags)
        .max(
            Comparator.comparing((String it) ->
                    it.matches(NOT_LEADER_REGEX) || it.matches("(?i).*no.*(leader|found|exist).*"))
                .thenComparingInt(String::length))
        .map(it -> rule(answer, it))
        .or(() ->
            hasUniqueStatus ? Optional.of(request.statusName(answer.status())) : Optional.empty());
  }

  /**
   * For output that is mixed with log lines: a rule that matches the text after the key, in the
   * last line that contains the key.
   */
  private Optional<String> keyLineRule(Answer answer) {
    boolean hasTimestamp = answer.text().matches("(?s).*\\d\\d:\\d\\d:\\d\\d.*");
    if (!hasTimestamp || !answer.text().strip().contains("\n")) {
      return Optional.empty();
    }
    return Pattern.compile("\\b" + RequestProbe.KEY_REGEX + "\\b(.+)")
        .matcher(answer.text())
        .results()
        .reduce((earlier, later) -> later)
        .map(it -> rule(answer, "(?m)" + Pattern.quote(it.group(1)) + "$"));
  }

  /**
   * A rule that matches exactly this answer, except that the key, the leader and the term may
   * differ.
   */
  private String exactRule(Answer answer) {
    // Each replacement interrupts the literal text (\Q...\E) with \E\d+\Q: any number.
    String answerRegex =
        Pattern.quote(answer.text().strip())
            .replaceAll(RequestProbe.KEY_REGEX, "\\\\E\\\\d+\\\\Q")
            .replaceAll("(?i)((?:leader|term)[a-z_]*\\W+[a-z-]*)\\d+", "$1\\\\E\\\\d+\\\\Q");
    return answer.text().isBlank()
        ? "{status: %s, lacks: '\\S'}".formatted(request.statusName(answer.status()))
        : rule(answer, "^\\s*" + answerRegex + "\\s*$");
  }

  private String flagsRule(Answer answer, List<String> flags) {
    return rule(answer, String.join(".*", flags));
  }

  /** Formats a rule as YAML. A line break in a quoted part of the regex becomes an escape. */
  private String rule(Answer answer, String regex) {
    return "{status: %s, has: '%s'}"
        .formatted(
            request.statusName(answer.status()),
            regex.replace("'", "''").replace("\n", "\\E\\n\\Q"));
  }

  /** A flag for each status field whose value is a boolean, null, a short number or words. */
  private static List<String> statusFlags(Answer answer) {
    return json(answer)
        .propertyStream()
        .filter(it ->
            it.getKey().matches(STATUS_FIELD_REGEX)
                && it.getKey().matches("\\w+")
                && it.getValue().toString().matches("true|false|null|\\d{1,3}|\"[A-Za-z_ ]*\""))
        .map(it -> "\"%s\": *%s".formatted(it.getKey(), it.getValue()))
        .toList();
  }

  private static List<String> commonStatusFlags(List<Answer> answers) {
    return answers.stream()
        .limit(1)
        .flatMap(first -> statusFlags(first).stream())
        .filter(flag -> answers.stream().allMatch(it -> statusFlags(it).contains(flag)))
        .toList();
  }

  /** The runs of plain words in a response. Skips Base64 and identifiers such as {@code node2}. */
  private static Stream<String> phrases(Answer answer) {
    return Pattern.compile("\\b[A-Za-z_][A-Za-z_ ]*[A-Za-z]\\b")
        .matcher(fullOutput(answer))
        .results()
        .map(MatchResult::group);
  }

  private static String fullOutput(Answer answer) {
    return answer.text() + "\n" + answer.errors();
  }

  /** The JSON pointer to the probe value, with a suffix if the value is in Base64. */
  private static Optional<String> valuePointer(JsonNode node) {
    return pointerTo(
        node,
        Map.of(PROBE_VALUE, "", Base64Text.encode(PROBE_VALUE), TextTemplate.BASE64_MODIFIER));
  }

  /** The JSON pointer to the first of these values, followed by the suffix of that value. */
  static Optional<String> pointerTo(JsonNode node, Map<String, String> suffixByValue) {
    if (node.isValueNode()) {
      return Optional.ofNullable(suffixByValue.get(node.asString("").strip()));
    }
    Map<String, JsonNode> children = new LinkedHashMap<>();
    // A JSON pointer escapes "/" as "~1".
    node.properties().forEach(it -> children.put(it.getKey().replace("/", "~1"), it.getValue()));
    IntStream.range(0, node.isArray() ? node.size() : 0)
        .forEach(at -> children.put("" + at, node.get(at)));
    return children.entrySet().stream()
        .flatMap(it ->
            pointerTo(it.getValue(), suffixByValue).map(rest -> "/" + it.getKey() + rest).stream())
        .findFirst();
  }

  private static JsonNode json(Answer answer) {
    return JsonTrees.tryParse(answer.text())
        .filter(it -> !it.isMissingNode())
        .orElse(JsonTrees.toTree(answer.text()));
  }

  private boolean isSuccess(Answer answer) {
    return request.template().isSuccess(answer.status());
  }
}
