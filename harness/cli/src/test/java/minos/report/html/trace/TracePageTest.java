package minos.report.html.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import minos.cluster.Traced;
import minos.fault.Fault;
import minos.fault.FaultRecord;
import minos.fault.StoredFaults;
import minos.history.History;
import minos.history.Op;
import minos.report.picture.OperationSpan;
import minos.results.logs.NodeLogs;
import minos.trace.RunTrace;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("A space-time diagram")
@DisplayNameGeneration(ReplaceUnderscores.class)
public class TracePageTest {
  private static final long MILLI = 1_000_000;

  private record Hello(String name) {}

  @Test
  void has_a_lane_for_each_node_and_client_and_a_named_arrow_for_each_message_that_arrived() {
    String html = page(timeline(3));

    for (String lane : List.of("process 4", "n1", "n2")) {
      assertTrue(html.contains(">" + lane + "</text>"), lane);
    }
    assertEquals(4, count(html, "marker-end"), "two messages, a request and its answer");
    assertEquals(3, count(html, "class=\"name\">Hello</text>"));
  }

  @Test
  void marks_the_message_that_was_lost_and_says_why() {
    String html = page(timeline(3));

    assertTrue(html.contains("class=\"m t0 lost\""), html);
    assertTrue(html.contains("lost: cut"), html);
  }

  @Test
  void shows_faults_leaders_and_what_contradicts() {
    String html = page(timeline(3));

    assertTrue(html.contains("partition-one n1 | n2"), html);
    assertTrue(html.contains("<g class=\"node leads\"><title>n1 leads term 1</title>"), html);
    assertEquals(1, count(html, "class=\"op ok refused\""));
    assertTrue(html.contains("<p>process 4 read 7</p>"), html);
  }

  @Test
  void hides_kinds_of_messages_without_a_script() {
    String html = page(timeline(3));

    assertTrue(html.contains("#t0:not(:checked)~.space .t0{display:none}"), html);
    assertTrue(html.contains("<label for=\"t0\" class=\"filter\">Hello</label>"), html);
  }

  @Test
  void is_well_formed_whatever_messages_and_logs_say() throws Exception {
    String html = page(timeline(3));
    String xml = html.substring(html.indexOf('\n') + 1);

    DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)));
    assertFalse(html.contains("<evil"), html);
  }

  @Test
  void draws_of_a_long_run_what_is_nearest_to_the_contradiction_on_a_few_screens() {
    RunTrace timeline = timeline(20_000);
    OperationSpan read = OperationSpan.of(timeline.fullHistory()).getLast();

    TraceExcerpt part = TraceExcerpt.of(timeline, focus(timeline, read));

    assertEquals(List.of(4), part.clients());
    assertTrue(part.shows(15_000 * MILLI), "the contradiction");
    assertTrue(
        part.period().fromNanos() > 14_900 * MILLI && part.period().toNanos() < 15_100 * MILLI,
        part::toString);
    Matcher size =
        Pattern.compile("class=\"diagram\" viewBox=\"0 0 (\\d+) (\\d+)\"").matcher(page(timeline));
    assertTrue(size.find());
    assertTrue(Integer.parseInt(size.group(1)) <= 1_100, size::group);
    assertTrue(Integer.parseInt(size.group(2)) <= 3_000, size::group);
  }

  @Test
  void has_logs_operations_and_faults_in_the_order_of_time_if_no_message_is_known() {
    RunTrace timeline = timeline(0);

    String html = page(timeline);

    assertFalse(html.contains("class=\"diagram\""), html);
    List<String> expected =
        List.of("process 4: read …", "read → ok 7", "partition-one n1 | n2", "&lt;evil&gt; log");
    int at = html.indexOf("<tbody>");
    for (String text : expected) {
      int next = html.indexOf(text, at);
      assertTrue(next > at, () -> text + " is missing or too early in " + html);
      at = next;
    }
  }

  public static String samplePage() {
    return page(timeline(3));
  }

  private static String page(RunTrace timeline) {
    OperationSpan read = OperationSpan.of(timeline.fullHistory()).getLast();
    List<NodeLogs.Line> log = List.of(new NodeLogs.Line(2 * MILLI, "n2", "<evil> log"));
    return TracePage.of("t", timeline, focus(timeline, read), log, 0);
  }

  private static TraceFocus focus(RunTrace timeline, OperationSpan read) {
    return new TraceFocus(
        List.of("process 4 read 7"), List.of(read), Set.of(read.index()), 0, timeline.endNanos());
  }

  /** A trace with a message every millisecond, of which the second is lost. */
  private static RunTrace timeline(int messages) {
    List<Traced> events = new ArrayList<>();
    events.add(
        new Traced.Noted(
            0, "n1", "{\"event\":\"election-won\",\"term\":1,\"index\":0,\"x\":\"<evil>\"}"));
    for (int number = 0; number < messages; number++) {
      long nanos = number * MILLI;
      events.add(new Traced.Sent(nanos, number, "n1", "n2", new Hello("<evil>&\"")));
      events.add(
          number == 1
              ? new Traced.Dropped(nanos + MILLI / 2, number, "cut")
              : new Traced.Received(nanos + MILLI / 2, number));
    }
    long asked = messages > 3 ? 15_000 * MILLI : 0;
    List<Op> ops =
        List.of(
            new Op(0, asked, 4, Op.Type.INVOKE, "read", null, null, Map.of()),
            new Op(1, asked + MILLI, 4, Op.Type.OK, "read", null, 7L, Map.of("node", "n1")));
    FaultRecord cut =
        StoredFaults.record(
            Fault.byLabel("partition-one").orElseThrow(),
            new TreeMap<>(Map.of("n1", List.of("n2"), "n2", List.of("n1"))),
            0,
            MILLI,
            List.of("seen"),
            2 * MILLI,
            List.of("seen"),
            List.of(),
            1,
            1,
            true);
    return new RunTrace(List.of("n1", "n2"), new History(ops), List.of(cut), events);
  }

  private static int count(String text, String part) {
    return text.split(Pattern.quote(part), -1).length - 1;
  }
}
