package minos.systems;

import static minos.json.JsonTrees.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import minos.cluster.FaultNotInjected;
import minos.docker.NodeControl;
import minos.host.net.HostHttp;

/** Sends fault injection commands to a reference store node's admin endpoint. */
record HttpNodeControl(String node, NodeHttp http) implements NodeControl {
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  private JsonNode post(String command) throws FaultNotInjected {
    try {
      HostHttp.Response answer = http.send(node, "POST", "/sabotage", command, REQUEST_TIMEOUT);
      JsonNode json = JSON.readTree(answer.body());
      if (answer.status() != 200 || json == null) {
        throw new FaultNotInjected(
            "%s rejected the fault command '%s': %s"
                .formatted(node, command, answer.body().strip()));
      }
      return json;
    } catch (IOException e) {
      throw new FaultNotInjected(
          "%s gave no valid answer to the fault command '%s': %s".formatted(node, command, e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new FaultNotInjected("interrupted while sending '" + command + "' to " + node, e);
    }
  }

  /** Makes the node execute a fault command, and returns the resulting state of its faults. */
  @Override
  public Report obey(String command) throws FaultNotInjected {
    JsonNode json = post(command);
    return new Report(
        json.path("disk").asText(),
        json.path("armed").asText(),
        json.path("slowMillis").asLong(),
        json.path("full").asBoolean(),
        json.path("slowed").asLong(),
        json.path("failed").asLong());
  }

  private static Clocks parseClocks(JsonNode json) {
    return new Clocks(json.path("wallMillis").asLong(), json.path("monotonicNanos").asLong());
  }

  @Override
  public Clocks clocks() throws FaultNotInjected {
    return parseClocks(post("report"));
  }

  @Override
  public Clocks clocksAfter(long millis) throws FaultNotInjected {
    return parseClocks(post("wait " + millis));
  }
}
