package minos.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Commands in messages begin")
class MinosCommandNameTest {

  @ParameterizedTest(name = "with {2}, where the launcher says ''{0}'' and the class path is {1}")
  @CsvSource({
    "minos, /opt/minos-0.2.0/minos.jar, minos",
    "'', minos-0.2.0.jar, java -jar minos-0.2.0.jar",
    "'', jars/minos-0.2.0.jar, java -jar jars/minos-0.2.0.jar",
    "'', workloads/target/minos.jar, ./minos",
    "'', lib/minos-harness-0.2.0.jar:lib/picocli.jar, ./minos",
  })
  void as_the_user_began(String launcher, String classPath, String expected) {
    assertEquals(expected, MinosCommandName.of(launcher, classPath));
  }
}
