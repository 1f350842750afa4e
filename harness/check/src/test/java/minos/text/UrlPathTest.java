package minos.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class UrlPathTest {
  @Test
  void decodes_characters_outside_the_bmp_whether_or_not_they_are_encoded() {
    String path = "runs/a" + Character.toString(0x1F600) + " b";

    assertEquals(Optional.of(path), UrlPath.decode(path));
    assertEquals(Optional.of(path), UrlPath.decode(UrlPath.encode(path)));
  }
}
