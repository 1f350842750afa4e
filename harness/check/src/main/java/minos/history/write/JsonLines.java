package minos.history.write;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import minos.history.IndependentTuples;
import minos.history.Op;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes histories as JSON lines, one op per line: {@code
 * {"index":0,"time":1203441,"process":0,"type":"invoke","f":"write","key":"x","value":3}}. Fields
 * are written in this order, then extra fields by name, so equal ops give the same bytes.
 */
public final class JsonLines {
  private static final JsonFactory JSON =
      JsonFactory.builderWithJackson2Defaults().rootValueSeparator((String) null).build();

  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream(256);
  private final JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), buffer);

  public static void write(Iterable<Op> ops, OutputStream out) throws IOException {
    JsonLines printer = new JsonLines();
    for (Op op : ops) {
      printer.print(op, out);
    }
  }

  /** Formats a value as JSON. */
  public static String toJson(@Nullable Object value) {
    return new JsonLines().format(value);
  }

  /** Formats an op as a line, without the newline. */
  public static String line(Op op) {
    return new JsonLines().lineWithNewline(op).stripTrailing();
  }

  /** Like {@link #toJson}, with this printer. */
  public String format(@Nullable Object value) {
    return printToString(() -> write(value));
  }

  public String lineWithNewline(Op op) {
    return printToString(() -> writeLine(op));
  }

  private String printToString(Runnable action) {
    buffer.reset();
    action.run();
    json.flush();
    return buffer.toString(StandardCharsets.UTF_8);
  }

  /** Writes the line and its newline in a single call, to avoid partial lines. */
  void print(Op op, OutputStream out) throws IOException {
    buffer.reset();
    writeLine(op);
    json.flush();
    buffer.writeTo(out);
  }

  private void writeLine(Op op) {
    json.writeStartObject();
    json.writeNumberProperty("index", op.index());
    json.writeNumberProperty("time", op.time());
    if (op.isByNemesis()) {
      json.writeStringProperty("process", "nemesis");
    } else {
      json.writeNumberProperty("process", op.process());
    }
    json.writeStringProperty("type", op.type().label());
    json.writeStringProperty("f", op.f());
    // A null key is written only if readers would otherwise mistake the value for [key, value].
    if (op.key() != null || IndependentTuples.looksLikeTuple(op)) {
      json.writeName("key");
      write(op.key());
    }
    json.writeName("value");
    write(op.value());
    for (Map.Entry<String, Object> field : op.extra().entrySet()) {
      json.writeName(field.getKey());
      write(field.getValue());
    }
    json.writeEndObject();
    json.writeRaw('\n');
  }

  private void write(@Nullable Object value) {
    switch (value) {
      case null -> json.writeNull();
      case Long number -> json.writeNumber(number);
      case String text -> json.writeString(text);
      case Boolean flag -> json.writeBoolean(flag);
      case Double number -> json.writeNumber(number);
      case BigInteger number -> json.writeNumber(number);
      case BigDecimal number -> json.writeNumber(number);
      case List<?> list -> {
        json.writeStartArray();
        for (Object element : list) {
          write(element);
        }
        json.writeEndArray();
      }
      case Map<?, ?> map -> {
        json.writeStartObject();
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          json.writeName(String.valueOf(entry.getKey()));
          write(entry.getValue());
        }
        json.writeEndObject();
      }
      default -> throw new IllegalStateException("no op can hold " + value.getClass());
    }
  }
}
