package minos.app.init.project;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The value for a setting")
class SettingPurposeTest {
  @ParameterizedTest(name = "of {0} is {1}")
  @CsvSource({
    "PORT, {client}",
    "--http-port, {client}",
    "KV_RAFT_PORT, {peer}",
    "--metrics-port, ''",
    "KV_PEERS, {others}",
    "--initial-cluster, {members}",
    "--data-dir, {data}",
    "DATABASE, ''",
    "NODE_ID, {id}",
    "--name, {id}",
    "--listen-addr, {address}:{client}",
    "HOME, ''",
  })
  void follows_from_its_name(String setting, String value) {
    assertEquals(value, SettingPurpose.of(setting).map(SettingPurpose::placeholder).orElse(""));
  }
}
