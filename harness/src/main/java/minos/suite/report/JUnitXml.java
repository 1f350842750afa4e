package minos.suite.report;

import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.SuiteReport;

/**
 * Writes the report of a suite as JUnit XML: violations and missed flaws are failures; unknown
 * cases and errors are errors; quarantined, unavailable and not run cases are skipped.
 */
public final class JUnitXml {
  private static final XMLOutputFactory FACTORY = XMLOutputFactory.newFactory();

  private final SuiteReport report;
  private final XMLStreamWriter xml;

  /** Problems that belong to no single case. */
  private final List<String> findings;

  private JUnitXml(SuiteReport report, XMLStreamWriter xml) {
    this.report = report;
    this.xml = xml;
    this.findings = new ArrayList<>(report.findings());
    if (!report.complete()) {
      findings.add("The suite was interrupted before it finished.");
    }
  }

  /** Writes the whole document. */
  public static String of(SuiteReport report) {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter xml = FACTORY.createXMLStreamWriter(text);
      new JUnitXml(report, xml).write();
      xml.close();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("internal error: cannot write the JUnit XML report", e);
    }
    return text.toString();
  }

  /** Writes a document with a single error, for a command that ended without a verdict. */
  public static String error(String why) {
    return """
    <?xml version="1.0" encoding="UTF-8"?>
    <testsuites>
      <testsuite name="minos" tests="1" failures="0" errors="1" skipped="0" time="0">
        <testcase classname="minos" name="no verdict" time="0">
          <error type="error" message="%s"/>
        </testcase>
      </testsuite>
    </testsuites>
    """
        .formatted(
            harmless(why)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace("\"", "&quot;")
                .replace("\n", " "));
  }

  private void write() throws XMLStreamException {
    xml.writeStartDocument("UTF-8", "1.0");
    line(0);
    xml.writeStartElement("testsuites");
    line(1);
    xml.writeStartElement("testsuite");
    long failures = report.count(CaseStatus.VIOLATION) + report.count(CaseStatus.MISSED);
    attribute("name", report.request().suite());
    attribute("tests", Long.toString(report.cases().size() + findings.size()));
    attribute("failures", Long.toString(failures + findings.size()));
    attribute(
        "errors", Long.toString(report.count(CaseStatus.UNKNOWN) + report.count(CaseStatus.ERROR)));
    attribute(
        "skipped", Long.toString(report.count(CaseStatus.QUARANTINED) + report.leftOut().size()));
    attribute("time", seconds(report.wall()));
    attribute("timestamp", report.started().toString().replaceAll("\\.\\d+Z$|Z$", ""));
    properties(report.versions());
    for (CaseReport each : report.cases()) {
      testcase(each);
    }
    for (int i = 0; i < findings.size(); i++) {
      finding(i + 1, findings.get(i));
    }
    line(1);
    xml.writeEndElement();
    line(0);
    xml.writeEndElement();
    line(0);
    xml.writeEndDocument();
  }

  private void testcase(CaseReport each) throws XMLStreamException {
    begin(
        each.testCase().storeClassname(),
        each.testCase().title(),
        each.last().map(last -> last.times().wall()).orElse(Duration.ZERO));
    switch (each.status()) {
      case PASSED -> flaky(each);
      case VIOLATION, MISSED -> problem("failure", each.status().label(), each);
      case UNKNOWN, ERROR -> problem("error", each.status().label(), each);
      case QUARANTINED, UNAVAILABLE, NOT_RUN -> {
        line(3);
        xml.writeEmptyElement("skipped");
        attribute("message", each.status().label() + ": " + each.reason());
      }
    }
    facts(CaseReportDetails.of(each));
    line(2);
    xml.writeEndElement();
  }

  /** Writes a finding as a test case, since CI systems show only these. */
  private void finding(int number, String sentence) throws XMLStreamException {
    begin(report.request().suite(), "finding " + number, Duration.ZERO);
    line(3);
    xml.writeStartElement("failure");
    attribute("type", "finding");
    attribute("message", sentence);
    xml.writeEndElement();
    line(2);
    xml.writeEndElement();
  }

  private void begin(String classname, String name, Duration wall) throws XMLStreamException {
    line(2);
    xml.writeStartElement("testcase");
    attribute("classname", classname);
    attribute("name", name);
    attribute("time", seconds(wall));
  }

  /** Puts the reason and the command first, since CI systems show only the first lines. */
  private void problem(String element, String type, CaseReport each) throws XMLStreamException {
    List<String> why = each.why();
    line(3);
    xml.writeStartElement(element);
    attribute("type", type);
    attribute("message", why.isEmpty() ? type : why.getFirst());
    xml.writeCharacters(harmless("\n" + String.join("\n", CaseReportDetails.lines(each)) + "\n"));
    xml.writeEndElement();
  }

  private void flaky(CaseReport each) throws XMLStreamException {
    for (CaseRunResult attempt : each.attempts().subList(0, each.attempts().size() - 1)) {
      line(3);
      xml.writeStartElement("flakyError");
      attribute("type", attempt.ending().label());
      attribute("message", attempt.reason());
      xml.writeEndElement();
    }
  }

  /**
   * Writes facts to the output of the case in a form that several CI systems parse: strict readers
   * reject properties of a case.
   */
  private void facts(Map<String, String> facts) throws XMLStreamException {
    line(3);
    xml.writeStartElement("system-out");
    for (Map.Entry<String, String> fact : facts.entrySet()) {
      xml.writeCharacters(harmless("\n[[PROPERTY|" + fact.getKey() + "=" + fact.getValue() + "]]"));
    }
    line(3);
    xml.writeEndElement();
  }

  private void properties(Map<String, String> facts) throws XMLStreamException {
    line(3);
    xml.writeStartElement("properties");
    for (Map.Entry<String, String> fact : facts.entrySet()) {
      line(4);
      xml.writeEmptyElement("property");
      attribute("name", fact.getKey());
      attribute("value", fact.getValue());
    }
    line(3);
    xml.writeEndElement();
  }

  private void line(int depth) throws XMLStreamException {
    xml.writeCharacters("\n" + "  ".repeat(depth));
  }

  private void attribute(String name, String value) throws XMLStreamException {
    xml.writeAttribute(name, harmless(value));
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.3f", time.toMillis() / 1e3);
  }

  /** Removes characters that XML 1.0 does not allow, which may come from histories. */
  private static String harmless(String text) {
    return text.codePoints()
        .filter(point ->
            point == '\n'
                || point == '\t'
                || (point >= 0x20 && point <= 0xD7FF)
                || (point >= 0xE000 && point <= 0xFFFD)
                || point >= 0x10000)
        .mapToObj(Character::toString)
        .collect(Collectors.joining());
  }
}
