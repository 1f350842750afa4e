package minos.serve;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import minos.report.html.chart.Html;
import minos.report.html.markup.MarkupWriter;
import minos.report.terminal.RunTable;
import minos.schema.StoredJsonFormat;
import minos.text.UrlPath;
import tools.jackson.databind.JsonNode;

/** Compares the settings and results of two runs, and marks differences. */
final class ComparePage {
  private static final String NANOS_SUFFIX = "Nanos";
  private static final long NEVER_RECOVERED = Long.MAX_VALUE;

  private ComparePage() {}

  static WebResponse respond(ResultsPathResolver resolver, QueryString query) throws IOException {
    Optional<Path> a = resolver.findFolder(UrlPath.encode(query.getString("a")));
    Optional<Path> b = resolver.findFolder(UrlPath.encode(query.getString("b")));
    if (a.isEmpty()
        || b.isEmpty()
        || query.getString("a").isEmpty()
        || query.getString("b").isEmpty()) {
      return WebResponse.plainText(400, "select two runs to compare, one as a and one as b");
    }
    MarkupWriter markup = PageLayout.begin("Compare runs");
    writeTable(markup, query, "Verdict", verdictRows(a.get()), verdictRows(b.get()));
    writeTable(markup, query, "Statistics", statisticsRows(a.get()), statisticsRows(b.get()));
    writeTable(markup, query, "Test", testSettingRows(a.get()), testSettingRows(b.get()));
    return WebResponse.page(Html.closePage(markup));
  }

  private static void writeTable(
      MarkupWriter markup,
      QueryString query,
      String title,
      Map<String, String> a,
      Map<String, String> b) {
    markup.textTag("h2", title).open("div", "class", "scroll").open("table", "class", "two");
    markup.open("tr");
    markup.textTag("th", "");
    for (String side : List.of("a", "b")) {
      markup.open("th").text(side + ": ");
      markup
          .textTag("a", query.getString(side), "href", PageLayout.reportUrl(query.getString(side)))
          .close();
    }
    markup.close();
    Set<String> names = new LinkedHashSet<>(a.keySet());
    names.addAll(b.keySet());
    for (String name : names) {
      String valueA = a.getOrDefault(name, "");
      String valueB = b.getOrDefault(name, "");
      markup.open("tr", "class", valueA.equals(valueB) ? "same" : "differs").textTag("td", name);
      markup.textTag("td", valueA).textTag("td", valueB).close();
    }
    markup.close().close();
  }

  private static Map<String, String> verdictRows(Path run) throws IOException {
    JsonNode verdict = readJson(run, StoredJsonFormat.VERDICT);
    Map<String, String> rows = new TreeMap<>();
    rows.put("verdict", verdict.path("verdict").asString("unfinished"));
    rows.put("why", verdict.path("reasons").path(0).asString(""));
    return rows;
  }

  private static Map<String, String> testSettingRows(Path run) throws IOException {
    Map<String, String> rows = new TreeMap<>();
    JsonNode info = readJson(run, StoredJsonFormat.RUN);
    addFieldRows(/* prefix= */ "", info.path("test"), rows);
    addFieldRows("version of ", info.path("versions"), rows);
    rows.put("command", info.path("repeat").asString(""));
    return rows;
  }

  /** Statistics, latencies by operation name, and the longest recovery from each kind of fault. */
  private static Map<String, String> statisticsRows(Path run) throws IOException {
    JsonNode figures = readJson(run, StoredJsonFormat.FIGURES);
    Map<String, String> rows = new TreeMap<>();
    for (Map.Entry<String, JsonNode> field : figures.properties()) {
      if (field.getValue().isValueNode() && !StoredJsonFormat.isVersionField(field.getKey())) {
        addRow(field.getKey(), field.getValue(), rows);
      }
    }
    for (Map.Entry<String, JsonNode> operation : figures.path("latencies").properties()) {
      for (Map.Entry<String, JsonNode> field : operation.getValue().properties()) {
        addRow(operation.getKey() + " " + field.getKey(), field.getValue(), rows);
      }
    }
    Map<String, Long> slowestRecoveryByFault = new TreeMap<>();
    for (JsonNode fault : figures.path("faults")) {
      JsonNode nanos = fault.path("recoveryNanos");
      slowestRecoveryByFault.merge(
          fault.path("fault").asString(""),
          nanos.isNumber() ? nanos.asLong(0) : NEVER_RECOVERED,
          Math::max);
    }
    slowestRecoveryByFault.forEach((fault, nanos) ->
        rows.put(
            "recovery from " + fault,
            nanos == NEVER_RECOVERED ? "never" : RunTable.formatNanos(nanos)));
    return rows;
  }

  private static void addRow(String name, JsonNode value, Map<String, String> rows) {
    if (name.equals("nanos")) {
      rows.put("time", RunTable.formatNanos(value.asLong(0)));
    } else if (name.endsWith(NANOS_SUFFIX) && value.isNumber()) {
      rows.put(
          name.substring(0, name.length() - NANOS_SUFFIX.length()),
          RunTable.formatNanos(value.asLong(0)));
    } else if ((name.endsWith("availability") || name.endsWith("okShare")) && value.isNumber()) {
      rows.put(name, RunTable.formatPercent(value.asDouble(0)));
    } else if (name.equals("rate")) {
      rows.put("ops/s", "%.1f".formatted(value.asDouble(0)));
    } else {
      rows.put(name, value.isDouble() ? "%.1f".formatted(value.asDouble(0)) : value.asString(""));
    }
  }

  private static void addFieldRows(String prefix, JsonNode node, Map<String, String> rows) {
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      JsonNode value = field.getValue();
      rows.put(
          prefix + field.getKey(), value.isValueNode() ? value.asString("") : value.toString());
    }
  }

  /** Reads a file of a run; an empty object if it is missing. */
  private static JsonNode readJson(Path run, StoredJsonFormat format) throws IOException {
    Path file = run.resolve(format.fileName());
    return Files.isRegularFile(file)
        ? format.read(file.toString(), Files.readString(file))
        : format.newObject();
  }
}
