package minos.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The masker")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MaskerTest {
  @Test
  void gives_a_secret_one_variable_under_all_its_names() {
    String text = "medlar_password=medlar medlar_cookie=medlar medlar_token=0ther-Medl4r";
    Masker.learn(SecretRules.in(text));

    assertEquals(
        "medlar_password={env.STORE_MEDLAR_PASSWORD} medlar_cookie={env.STORE_MEDLAR_PASSWORD}"
            + " medlar_token={env.STORE_MEDLAR_TOKEN}",
        Masker.withReferences(text));
  }
}
