package minos.history.write;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import minos.history.Op;
import org.jspecify.annotations.Nullable;

/**
 * Writes histories as JSON lines, one op per line: {@code
 * {"index":0,"time":1203441,"process":0,"type":"invoke","f":"write","key":"x","value":3}}. Fields
 * are written in this order, then further ones by name.
 */
public final class JsonLines {
  private JsonLines() {}

  public static void write(Iterable<Op> ops, OutputStream out) throws IOException {
    JsonOpPrinter printer = new JsonOpPrinter();
    for (Op op : ops) {
      printer.print(op, out);
    }
  }

  /** Formats a value as JSON. */
  public static String value(@Nullable Object value) {
    return new JsonOpPrinter().text(value);
  }

  /** Formats an op as a line, without the newline. */
  public static String line(Op op) {
    try {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      new JsonOpPrinter().print(op, out);
      return out.toString(StandardCharsets.UTF_8).stripTrailing();
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
  }
}
