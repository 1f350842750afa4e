package minos.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import minos.json.JsonTrees;
import minos.local.ShellText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Masking")
@DisplayNameGeneration(ReplaceUnderscores.class)
class SecretsTest {
  private static Secrets password(String value) {
    return Secrets.NONE.plus(SecretRules.in("password", value));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DB_PASSWORD=%s up",
        "{'api_key': '%s'}",
        "dial redis://app:%s@db",
        "api passes Secret: %s",
        "AccessKey=%s"
      })
  void hides_a_password_that_only_the_server_knows(String format) {
    assertEquals(format.formatted("***"), Secrets.NONE.maskOutput(format.formatted("Zq7xK9pLw2")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "token=a81f93bc7",
        "password: required",
        "password={env.DB_PASSWORD}",
        "secret=123456789"
      })
  void leaves_what_a_server_prints_besides(String output) {
    assertEquals(output, Secrets.NONE.maskOutput(output));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"-pbkdf2-0a1b2c3d4e5f60718293,a4b5c6d7e8f9,10", "$2b$10$Zq7xK9pLw2/Vn4.Rt6Ys8Ub1"})
  void hides_the_hash_of_a_password_under_any_name(String hash) {
    String line = "admin = " + hash;

    assertEquals("admin = ***", Secrets.NONE.plus(SecretRules.in(line)).mask(line));
  }

  @ParameterizedTest
  @ValueSource(strings = {"north-site-7", "north-si"})
  void hides_a_value_that_a_page_cuts_off(String shown, @TempDir Path folder) throws IOException {
    Path page = Files.writeString(folder.resolve("report.html"), "in " + shown + "…");

    Secrets.NONE
        .plus(SecretRules.inEnvironment("SITE", "north-site-7"))
        .maskFile(page, /* isStoreOutput= */ false);

    assertEquals("in " + "*".repeat(shown.length()) + "…", Files.readString(page));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "minos run --program minos.yaml",
        "/home/minos/results/minos-report",
        "{\"minos\" : \"0.7.0\", \"name\" : \"minos\"}",
        "<property name=\"minos\" value=\"1\"/>"
      })
  void leaves_an_ordinary_word_in_the_text_of_minos(String text) {
    assertEquals(text, password("minos").mask(text));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--var password=%s --seed 1",
        "--db-password '%s'",
        "\"password\" : \"%s\"",
        "[ \"--password\", \"%s\" ]",
        "db\\_password=&#39;%s&#39;",
        "postgres://app:%s@db"
      })
  void hides_an_ordinary_word_behind_its_name(String format) {
    assertEquals(format.formatted("***"), password("minos").mask(format.formatted("minos")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          login with minos failed         | login with *** failed
          "denied:\\nminos"               | "denied:\\n***"
          open /tmp/minos/log             | open /tmp/minos/log
          open minos.yaml or minos-1/log  | open minos.yaml or minos-1/log
          dominos                         | dominos
          """)
  void hides_an_ordinary_word_in_the_output_of_a_store_but_not_in_paths(
      String text, String masked) {
    assertEquals(masked, password("minos").maskOutput(text));
  }

  @Test
  void keeps_the_numbers_of_json_if_one_is_a_password() {
    String json = "{\"token\":12345678,\"time\":12345678}";

    assertEquals(json, password("12345678").mask(json));
  }

  @Test
  void finds_random_secrets_in_any_two_layers_of_escaping() {
    List<UnaryOperator<String>> escapes =
        List.of(
            it -> it,
            it -> JsonTrees.toTree(it).toString(),
            ShellText::quote,
            it -> it.replaceAll("([*_\\[\\]|#])", "\\\\$1"),
            it -> it.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;"));
    String alphabet = "abcXYZ019 !\"#$&'*+/<=_|ä€";
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      StringBuilder middle = new StringBuilder();
      random.ints(6, 0, alphabet.length()).forEach(at -> middle.append(alphabet.charAt(at)));
      String secret = "Head1" + middle + "Tail2";
      String inner = escapes.get(random.nextInt(3)).apply(secret);

      for (String text :
          List.of(
              escapes.get(random.nextInt(escapes.size())).apply(inner),
              URLEncoder.encode(secret, UTF_8))) {
        String masked = password(secret).mask("got " + text);
        assertFalse(masked.contains("Head1") || masked.contains("Tail2"), masked);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"a:", "ab:", "abc:"})
  void finds_a_secret_that_is_in_base64_together_with_a_user(String user) {
    String secret = "Xk29fh3Lq0pZ";
    String encoded = Base64.getEncoder().encodeToString((user + secret).getBytes(UTF_8));

    String rest = password(secret).mask(encoded).replaceAll("[*=]", "");

    assertFalse(rest.length() > user.length() + 3, rest);
  }

  @Test
  void keeps_the_offsets_of_a_file_also_across_its_chunks(@TempDir Path folder) throws IOException {
    String filler = "x".repeat((1 << 20) - 5) + " ";
    Path log = Files.writeString(folder.resolve("stdout"), filler + "pässword-1 end");

    password("pässword-1").maskFile(log, /* isStoreOutput= */ true);

    assertEquals("*********** end", Files.readString(log).substring(filler.length()));
  }

  @ParameterizedTest
  @CsvSource({
    "PGPASSWORD, true",
    "GH_PAT, true",
    "apiKey, true",
    "SECRET_KEY_BASE, true",
    "ENCRYPTION_KEY, true",
    "PWD, false",
    "SSH_AUTH_SOCK, false",
    "TOKEN_FILE, false",
    "GIT_AUTHOR, false",
    "TOKENIZERS_CACHE, false"
  })
  void goes_by_the_words_of_a_name(String name, boolean isSecret) {
    assertEquals(isSecret, !SecretRules.in(name, "Xk29fh3Lq0pZ").isEmpty());
  }
}
