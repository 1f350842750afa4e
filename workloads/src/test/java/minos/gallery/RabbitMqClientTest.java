package minos.gallery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import minos.local.LocalProgram;
import minos.systems.InstalledInterpreter;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The gallery's client of RabbitMQ")
@DisplayNameGeneration(ReplaceUnderscores.class)
@Tag("long")
class RabbitMqClientTest {
  private static final Path CLIENT = Path.of("stores", "rabbitmq", "client.py").toAbsolutePath();

  /** Stands for the library: delivers the message 7, and loses its connection in one method. */
  private static final String PIKA =
      """
      from unittest.mock import Mock
      ConnectionParameters, BasicProperties, BlockingConnection = Mock(), Mock(), Mock()
      channel = BlockingConnection().channel()
      channel.basic_get.return_value = (Mock(), None, b"7")
      channel.METHOD.side_effect = OSError()
      """;

  @ParameterizedTest(name = "{0}, {1}: {2}")
  @CsvSource(
      delimiter = '|',
      value = {
        "dequeue | basic_ack     | \"type\": \"ok\", \"value\": 7",
        "dequeue | basic_get     | \"type\": \"fail\", \"error\": \"OSError()\"",
        "enqueue | basic_publish | \"type\": \"info\", \"error\": \"OSError()\"",
        "enqueue | queue_declare | \"type\": \"fail\", \"error\": \"OSError()\"",
        "enqueue | basic_ack     | \"type\": \"ok\", \"value\": null",
      })
  void reports_a_failure_only_if_the_queue_is_unchanged(
      String f, String failingMethod, String expected, @TempDir Path folder) throws IOException {
    String unused = InstalledInterpreter.needed("python3");
    Files.writeString(folder.resolve("pika.py"), PIKA.replace("METHOD", failingMethod));
    String request = "{\"id\": 1, \"f\": \"%s\", \"key\": 0, \"value\": 7}\n".formatted(f);

    String answer =
        LocalProgram.of("python3", CLIENT.toString(), "localhost", "1", "quorum")
            .withEnvironment("PYTHONPATH", folder.toString())
            .run(Duration.ofSeconds(30), request)
            .output();

    assertEquals("{\"id\": 1, " + expected + "}", answer.strip());
  }
}
