package minos.bytes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A table of codecs")
@DisplayNameGeneration(ReplaceUnderscores.class)
public class CodecTableTest {
  public sealed interface Figure {}

  public record Dot() implements Figure {}

  public record Line(long length, Optional<String> label, List<String> tags) implements Figure {
    public Line {
      if (length == 0) {
        throw new IllegalArgumentException("too short");
      }
    }
  }

  private final CodecTable<Figure> table =
      new CodecTable<>(Figure.class, "figure").add(1, Dot.class, "");

  @Test
  void writes_components_in_the_order_that_it_names() throws MalformedBytesException {
    Codec<Figure> codec = table.add(7, Line.class, "tags length label").build();
    Figure line = new Line(3, Optional.of("a"), List.of("b"));

    assertEquals("0701016203010161", HexFormat.of().formatHex(codec.toBytes(line)));
    assertEquals(line, codec.fromBytes(codec.toBytes(line)));
  }

  @Test
  void passes_on_why_a_record_refuses_a_value() {
    Codec<Figure> codec = table.add(7, Line.class, "tags length label").build();
    byte[] withoutLength = HexFormat.of().parseHex("07000000");

    IllegalArgumentException refusal =
        assertThrows(IllegalArgumentException.class, () -> codec.fromBytes(withoutLength));

    assertEquals("too short", refusal.getMessage());
  }

  @Test
  void needs_every_kind() {
    assertThrows(IllegalStateException.class, table::build);
  }

  @Test
  void needs_every_component_once() {
    assertThrows(IllegalArgumentException.class, () -> table.add(2, Line.class, "length label"));
    assertThrows(
        IllegalArgumentException.class, () -> table.add(2, Line.class, "length label label"));
  }

  @Test
  void gives_no_number_twice() {
    assertThrows(
        IllegalArgumentException.class, () -> table.add(1, Line.class, "length label tags"));
  }
}
