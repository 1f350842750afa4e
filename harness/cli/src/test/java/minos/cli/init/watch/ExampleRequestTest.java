package minos.cli.init.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import minos.cli.BadArguments;
import minos.cli.init.project.DescriptionText;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("An example of a request")
@DisplayNameGeneration(ReplaceUnderscores.class)
class ExampleRequestTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          curl -sG localhost:81/get --data-urlencode key=foo   ; http: GET http://S/get?key={key}
          curl -m 2 -sXPUT --url localhost:81/foo -d bar | jq  ; http: PUT http://S/{key} body: bar
          grpcurl --plaintext -d='{"k":"foo"}' :81 kv.KV.Get   ; grpc: S/kv.KV/Get body: '{"k":"{key}"}'
          kv --at=localhost:81,localhost:82 get foo            ; command: kv --at=S get {key}
          echo GET foo | nc localhost 82                       ; command: bash -c 'echo GET {key} | nc localhost {client}'
          """)
  void becomes_a_request_for_any_server_and_key(String command, String described)
      throws BadArguments {
    ExampleRequest request =
        ExampleRequest.of("--read", command, Path.of("")).withPortPlaceholder(List.of(81, 82));
    DescriptionText text = new DescriptionText();
    request.withPlaceholder("foo", "{key}").writeTo(text, "", "S");

    assertTrue(request.candidateTokens().contains("foo"), request.candidateTokens()::toString);
    assertEquals(described, text.toString().strip().replace('\n', ' '));
  }

  @ParameterizedTest
  @CsvSource({
    "curl -sF a=b localhost:81, the option -F",
    "curl -d @x localhost:81, -d @x reads a file",
    "grpcurl -plaintext -protoset x :81 a/b, the option -protoset",
    "grpcurl :81 a/b, needs -plaintext"
  })
  void is_refused_if_Minos_would_send_something_else(String command, String message) {
    BadArguments refusal =
        assertThrows(BadArguments.class, () -> ExampleRequest.of("--write", command, Path.of("")));

    assertTrue(refusal.toString().contains(message), refusal::toString);
  }
}
