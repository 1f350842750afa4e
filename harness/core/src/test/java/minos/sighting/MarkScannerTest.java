package minos.sighting;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The search for marks")
@DisplayNameGeneration(ReplaceUnderscores.class)
class MarkScannerTest {
  private final SplittableRandom random = new SplittableRandom(1);

  @Test
  void finds_each_form_once_wherever_the_stream_is_cut() {
    for (int round = 0; round < 300; round++) {
      int number = round < 2 ? 1 + round * (Marks.COUNT - 2) : random.nextInt(1, Marks.COUNT);
      for (byte[] form : forms(Marks.BASE + number)) {
        MarkScanner scanner = new MarkScanner();
        List<Integer> found = new ArrayList<>();
        for (int from = 0; from < form.length; ) {
          int to = random.nextInt(from, form.length) + 1;
          scanner.add(Arrays.copyOfRange(form, from, to), found::add);
          from = to;
        }
        assertEquals(
            Marks.numberOf((long) number).stream().boxed().toList(),
            found,
            HexFormat.of().formatHex(form));
      }
    }
  }

  @Test
  void survives_fragments_of_marks_and_reports_only_numbers_in_range() {
    List<byte[]> forms = forms(Marks.BASE + 57);
    MarkScanner scanner = new MarkScanner();
    for (int round = 0; round < 50_000; round++) {
      byte[] form = forms.get(random.nextInt(forms.size())).clone();
      form[random.nextInt(form.length)] = (byte) random.nextInt();
      int from = random.nextInt(form.length);
      scanner.add(
          Arrays.copyOfRange(form, from, random.nextInt(from, form.length + 1)),
          number -> assertTrue(number > 0 && number < Marks.COUNT));
    }
  }

  private static List<byte[]> forms(int mark) {
    List<byte[]> forms = new ArrayList<>();
    for (String text :
        List.of(
            "=" + mark, Integer.toHexString(mark), HexFormat.of().formatHex(ascii("" + mark)))) {
      forms.add(ascii(text));
    }
    for (String prefix : List.of("", "a", "ab")) {
      forms.add(Base64.getEncoder().encode(ascii(prefix + mark)));
      forms.add(Base64.getUrlEncoder().encode((prefix + mark + "\u00ff").getBytes(ISO_8859_1)));
    }
    for (ByteOrder order : List.of(ByteOrder.BIG_ENDIAN, ByteOrder.LITTLE_ENDIAN)) {
      forms.add(ByteBuffer.allocate(4).order(order).putInt(mark).array());
      forms.add(ByteBuffer.allocate(8).order(order).putLong(mark).array());
    }
    forms.add(varint(mark));
    forms.add(varint(2L * mark));
    return forms;
  }

  private static byte[] varint(long value) {
    byte[] bytes = new byte[5];
    for (int at = 0; at < bytes.length; at++) {
      bytes[at] = (byte) (((value >> (7 * at)) & 0x7f) | (at < 4 ? 0x80 : 0));
    }
    return bytes;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
