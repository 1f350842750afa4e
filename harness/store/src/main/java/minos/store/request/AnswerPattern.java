package minos.store.request;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A pattern for answers, which matches if all its conditions are met.
 *
 * @param status HTTP status or exit code
 * @param required must be found in the answer
 * @param forbidden must not be found in the answer
 */
public record AnswerPattern(
    Optional<Integer> status, Optional<Pattern> required, Optional<Pattern> forbidden) {
  boolean matches(RequestResult.Answer answer) {
    return status.map(it -> it == answer.status()).orElse(true)
        && required.map(answer::contains).orElse(true)
        && !forbidden.map(answer::contains).orElse(false);
  }

  boolean needsBody() {
    return required.isPresent() || forbidden.isPresent();
  }
}
