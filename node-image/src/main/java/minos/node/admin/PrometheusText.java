package minos.node.admin;

import java.util.Map;

/** Formats metrics as text for Prometheus (version 0.0.4). */
public final class PrometheusText {
  private static final String PREFIX = "minos_node_";

  private final StringBuilder text = new StringBuilder();

  public PrometheusText gauge(String name, String help, long value) {
    return unlabelled(name, "gauge", help, value);
  }

  /** Adds a value that only increases; its name ends in {@code _total}. */
  public PrometheusText counter(String name, String help, long value) {
    return unlabelled(name, "counter", help, value);
  }

  /** Adds several values of one metric, keyed by their formatted {@linkplain #label labels}. */
  public PrometheusText labelled(
      String name, String type, String help, Map<String, Long> byLabels) {
    addHeader(name, type, help);
    byLabels.forEach((labels, value) -> addSample(name + "{" + labels + "}", value));
    return this;
  }

  public PrometheusText histogram(String name, String help, DurationHistogram histogram) {
    histogram.addTo(this, name, help);
    return this;
  }

  /** Formats a label. */
  public static String label(String name, String value) {
    String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    return name + "=\"" + escaped + "\"";
  }

  private PrometheusText unlabelled(String name, String type, String help, long value) {
    addHeader(name, type, help);
    addSample(name, value);
    return this;
  }

  void addHeader(String name, String type, String help) {
    text.append("# HELP ").append(PREFIX).append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(PREFIX).append(name).append(' ').append(type).append('\n');
  }

  void addSample(String nameAndLabels, Number value) {
    text.append(PREFIX).append(nameAndLabels).append(' ').append(value).append('\n');
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
