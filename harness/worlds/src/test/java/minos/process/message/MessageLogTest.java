package minos.process.message;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import minos.json.JsonTrees;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

@DisplayName("The log of messages")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MessageLogTest {
  @Test
  void reports_a_message_that_is_nested_too_deeply_to_be_written(
      @TempDir Path folder, @TempDir Path results) {
    ObjectNode message = JsonTrees.newObject();
    ObjectNode innermost = message;
    for (int depth = 0; depth < 1_100; depth++) {
      innermost = innermost.putObject("a");
    }
    MessageLog log = new MessageLog(folder);

    log.logSend(/* id= */ 1, /* nanos= */ 0, "n1", "n2", message);
    log.close();

    assertThrows(IOException.class, () -> log.copyTo(results));
  }

  @Test
  @Timeout(20)
  void closes_and_reports_the_error_if_its_last_flush_fails(
      @TempDir Path folder, @TempDir Path results) throws IOException {
    Path fullDisk = Path.of("/dev/full");
    assumeTrue(Files.exists(fullDisk), "there is no /dev/full");
    Path link = Files.createSymbolicLink(folder.resolve(MessageLog.FILE), fullDisk);
    MessageLog log = new MessageLog(folder);
    log.logStart(0, Instant.EPOCH);

    log.close();
    Files.delete(link);
    Files.createFile(link); // so that the copy itself could succeed

    assertThrows(IOException.class, () -> log.copyTo(results));
  }
}
