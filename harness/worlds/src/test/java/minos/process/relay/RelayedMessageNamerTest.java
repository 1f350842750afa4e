package minos.process.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The name of a message between servers")
@DisplayNameGeneration(ReplaceUnderscores.class)
class RelayedMessageNamerTest {
  @Test
  void is_the_request_or_the_status_in_HTTP_and_bodies_have_none() {
    assertEquals(
        List.of("POST /raft/append", "POST /rpc vote", "200 OK", ""),
        names(
            "POST /raft/append?from=n1 HTTP/1.1\r\nHost: a\r\n\r\n",
            "POST http://127.0.0.1:80/rpc HTTP/1.1\r\n\r\n{\"type\": \"vote\"}",
            "HTTP/1.1 200 OK\r\n\r\n",
            "{\"type\":\"a body that came later\"}"));
  }

  @Test
  void is_its_type_in_JSON_also_if_its_length_comes_first() {
    assertEquals(
        List.of("AppendEntries", "vote"),
        names(
            "{\"term\":3,\"msgType\":\"AppendEntries\"}",
            "\0\0\0\u0014{\"method\":\"vote\",\"a\":1}"));
  }

  @Test
  void is_the_first_word_of_other_text() {
    assertEquals(
        List.of("REPLCONF", "heartbeat", ""),
        names(
            "*3\r\n$8\r\nREPLCONF\r\n$3\r\nACK\r\n",
            "heartbeat 3 n1\n",
            "\u0016\u0003\u0001hello"));
  }

  /** The names of messages in one direction of a connection; empty for none. */
  private static List<String> names(String... sent) {
    RelayedMessageNamer names = new RelayedMessageNamer();
    return Stream.of(sent)
        .map(text -> text.getBytes(StandardCharsets.ISO_8859_1))
        .map(bytes ->
            names.describe(bytes, bytes.length).map(it -> it.path("type").asString()).orElse(""))
        .toList();
  }
}
