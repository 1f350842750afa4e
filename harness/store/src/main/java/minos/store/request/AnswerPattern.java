package minos.store.request;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A pattern for answers, which matches if all its conditions are met.
 *
 * @param status HTTP status or exit code
 * @param has must be found in the answer
 * @param lacks must not be found in the answer
 */
public record AnswerPattern(
    Optional<Integer> status, Optional<Pattern> has, Optional<Pattern> lacks) {
  boolean matches(RequestResult.Answer answer) {
    return status.map(it -> it == answer.status()).orElse(true)
        && has.map(answer::contains).orElse(true)
        && !lacks.map(answer::contains).orElse(false);
  }

  boolean needsText() {
    return has.isPresent() || lacks.isPresent();
  }
}
