package minos.report.html.trace;

import static minos.report.picture.OperationSpan.formatSeconds;

import java.util.List;
import java.util.Locale;
import minos.report.FaultPeriod;
import minos.report.html.chart.Html;
import minos.report.html.chart.PageScript;
import minos.report.html.markup.MarkupWriter;
import minos.report.run.Timeline;
import minos.results.logs.NodeLogs;
import minos.trace.RunTrace;

/**
 * Writes {@code trace.html}. Shows messages in a {@link SpaceTimeDiagram} with a checkbox for each
 * type, and logs in a {@link TimelineTable}.
 */
public final class TracePage {
  private static final String CSS =
      """
      .space{overflow:auto;max-height:calc(100vh - 30px);border:1px solid var(--line);margin:8px 0}
      .space svg{max-width:none}.heads{min-width:100%;position:sticky;top:0;z-index:1;background:var(--well);font-size:13px;font-weight:600}
      .lane{stroke:var(--line)}.m{cursor:pointer}.m line{stroke:var(--soft);stroke-width:1}.name,.event text,.edge text{font-size:10px}
      .name,.event text,.edge text,.gap text{stroke:var(--paper);stroke-width:3px;paint-order:stroke}
      .m.lost line{stroke:var(--bad);stroke-dasharray:4 3}.m.lost text{fill:var(--bad)}
      .asked line{stroke:var(--ok);stroke-width:1}.m:hover line{stroke-width:2.5;stroke:var(--ok)}.node.leads rect{opacity:.55}
      .event circle{fill:var(--ink)}.event text{fill:var(--soft)}.event.key text{fill:var(--good);font-weight:600}
      .edge line{stroke:var(--info);stroke-dasharray:6 3}.edge text{fill:var(--info);font-weight:600}
      .gap rect{fill:var(--well)}.gap text{fill:var(--soft);font-size:12px}
      #arrow path{fill:var(--soft)}.filter{margin:2px 12px 2px 0;font-size:13px}
      #chosen{white-space:pre-wrap;font-weight:400;font-size:13px}
      .timeline{table-layout:fixed;margin:0;font-size:12px}.timeline th{position:sticky;top:0;background:var(--well);width:11%;padding:4px 8px;z-index:1}
      .timeline th:first-child{width:76px}.timeline th:last-child{width:auto}
      .timeline td{padding:1px 8px;border:0;white-space:pre-wrap}.timeline .says td{font:12px/1.4 ui-monospace,Menlo,Consolas,monospace}
      .timeline .number{color:var(--soft)}.timeline .client td:not(.number){font-weight:600;color:var(--ok)}.timeline .refused td:not(.number){color:var(--bad)}
      .timeline .leads td:not(.number){color:var(--good);font-weight:600}.timeline .fault td{color:var(--info);font-weight:600;background:var(--well)}
      @media(max-width:700px){.timeline,.timeline tbody,.timeline tr{display:block}.timeline thead,.timeline td:empty{display:none}
      .timeline td{display:inline;padding:0 4px}.timeline tr{padding:2px 4px;border-bottom:1px solid var(--line)}
      .timeline td[data-node]:not([data-node=""])::before{content:attr(data-node) " ";font-weight:600}}
      """;

  private TracePage() {}

  /**
   * Returns the page as HTML.
   *
   * @param title the page title, which names the run
   * @param log the log lines of all nodes near the contradiction, ordered by time
   * @param omittedLines the number of log lines in the period that are not shown
   */
  public static String of(
      String title, RunTrace trace, TraceFocus focus, List<NodeLogs.Line> log, int omittedLines) {
    TraceExcerpt excerpt = TraceExcerpt.of(trace, focus);
    List<String> types =
        excerpt.messages().stream().map(TraceExcerpt.Message::type).distinct().sorted().toList();
    MarkupWriter markup = Html.openPage(title, PageScript.TRACE, CSS + filterCss(types));
    markup.textTag("h1", title);
    focus.reasons().forEach(reason -> markup.textTag("p", reason));
    markup.open("p").textTag("a", "report of this run", "href", "./report.html").close();
    if (!excerpt.messages().isEmpty()) {
      writeMessages(markup, trace, excerpt, focus, types);
    }
    if (excerpt.messages().isEmpty() || !log.isEmpty()) {
      markup.textTag("h2", "Clients, faults and node logs");
      if (omittedLines > 0) {
        markup.textTag(
            "p",
            "Not shown: %,d log lines that are further from the faults and the contradiction. --from and --to select a shorter part; the full logs are in nodes/."
                .formatted(omittedLines));
      }
      new TimelineTable(trace, focus, log).write(markup);
      Html.note(markup, timelineCaption(excerpt, log));
    }
    return Html.closePage(markup.script(PageScript.TRACE.text()));
  }

  private static void writeMessages(
      MarkupWriter markup,
      RunTrace trace,
      TraceExcerpt excerpt,
      TraceFocus focus,
      List<String> types) {
    markup.textTag("h2", "Messages");
    List<String> activeFaults =
        trace.faults().stream()
            .map(fault -> FaultPeriod.of(fault, trace.endNanos()))
            .filter(
                fault -> fault.overlaps(excerpt.period().fromNanos(), excerpt.period().toNanos()))
            .map(Timeline::labelWithTimes)
            .toList();
    if (!activeFaults.isEmpty()) {
      markup.textTag("p", "Active faults: " + String.join("; ", activeFaults));
    }
    for (int type = 0; type < types.size(); type++) {
      markup.emptyTag("input", "type", "checkbox", "id", "t" + type, "checked", "checked");
      markup.textTag("label", types.get(type), "for", "t" + type, "class", "filter");
    }
    new SpaceTimeDiagram(trace, excerpt, focus, types, markup).draw();
    markup.textTag("output", "", "id", "chosen", "aria-live", "polite");
    Html.note(markup, diagramCaption(trace, excerpt, focus));
  }

  private static String diagramCaption(RunTrace trace, TraceExcerpt excerpt, TraceFocus focus) {
    int hiddenNodes = trace.nodes().size() - excerpt.nodes().size();
    return "%,d messages between %s and %s"
            .formatted(
                excerpt.messages().size(),
                formatSeconds(excerpt.period().fromNanos()),
                formatSeconds(excerpt.period().toNanos()))
        + (focus.contradiction().isEmpty() ? "" : ", the nearest to the contradiction")
        + (hiddenNodes == 0 ? "" : "; %d nodes are not shown".formatted(hiddenNodes))
        + ". Bars: operations of clients"
        + (focus.contradiction().isEmpty() ? "" : ", with a red outline if they fit no order")
        + "; leaders (solid), nodes that are down (hatched) or paused (dotted). Red arrows were"
        + " lost. Click an arrow for its content. --from and --to select another part of the run;"
        + " trace.ndjson has the other messages.";
  }

  private static String timelineCaption(TraceExcerpt excerpt, List<NodeLogs.Line> log) {
    return (log.isEmpty()
            ? "Minos found no node logs for this period."
            : "%,d log lines, by the nodes' own timestamps; where these are missing or a fault had changed the clock, by the time at which they arrived."
                .formatted(log.size()))
        + (excerpt.messages().isEmpty()
            ? " Minos does not see the messages between these nodes."
            : "");
  }

  /** Style rules that hide a type of message if its box is not checked. */
  private static String filterCss(List<String> types) {
    StringBuilder rules = new StringBuilder();
    for (int type = 0; type < types.size(); type++) {
      rules.append(
          String.format(Locale.ROOT, "#t%d:not(:checked)~.space .t%d{display:none}", type, type));
    }
    return rules.toString();
  }
}
