package minos.suite.report;

import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import minos.suite.CaseReport;
import minos.suite.CaseRunResult;
import minos.suite.CaseStatus;
import minos.suite.SuiteReport;

/**
 * Writes a suite's report as JUnit XML. Violations and missed flaws become {@code failure}. Unknown
 * verdicts and errors become {@code error}. Cases that are quarantined or did not run become {@code
 * skipped}.
 */
public final class JUnitXml {
  private static final XMLOutputFactory FACTORY = XMLOutputFactory.newFactory();

  private final SuiteReport report;
  private final XMLStreamWriter xml;

  /** Problems that belong to no single case. */
  private final List<String> suiteProblems;

  private JUnitXml(SuiteReport report, XMLStreamWriter xml) {
    this.report = report;
    this.xml = xml;
    this.suiteProblems = new ArrayList<>(report.problems());
    if (!report.complete()) {
      suiteProblems.add("The suite was interrupted before it finished.");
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
            sanitize(why)
                .replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace("\"", "&quot;")
                .replace("\n", " "));
  }

  private void write() throws XMLStreamException {
    xml.writeStartDocument("UTF-8", "1.0");
    open(0, "testsuites");
    open(1, "testsuite", "name", report.request().suite());
    long failures = report.count(CaseStatus.VIOLATION) + report.count(CaseStatus.MISSED);
    writeAttributes("tests", report.cases().size() + suiteProblems.size());
    writeAttributes("failures", failures + suiteProblems.size());
    writeAttributes("errors", report.count(CaseStatus.UNKNOWN) + report.count(CaseStatus.ERROR));
    writeAttributes("skipped", report.count(CaseStatus.QUARANTINED) + report.skippedCases().size());
    writeAttributes("time", seconds(report.wallTime()));
    writeAttributes("timestamp", report.started().toString().replaceAll("\\.\\d+Z$|Z$", ""));
    open(3, "properties");
    for (Map.Entry<String, String> version : report.versions().entrySet()) {
      emptyElement(4, "property", "name", version.getKey(), "value", version.getValue());
    }
    close(3);
    for (CaseReport caseReport : report.cases()) {
      writeTestCase(caseReport);
    }
    // These problems are written as test cases, since CI systems show nothing else.
    for (int i = 0; i < suiteProblems.size(); i++) {
      openCase(report.request().suite(), "finding " + (i + 1), Duration.ZERO);
      writeResult("failure", "finding", suiteProblems.get(i), "");
      close(2);
    }
    close(1);
    close(0);
    newLine(0);
    xml.writeEndDocument();
  }

  private void writeTestCase(CaseReport caseReport) throws XMLStreamException {
    openCase(
        caseReport.testCase().storeClassname(),
        caseReport.testCase().title(),
        caseReport.lastAttempt().map(last -> last.times().wallTime()).orElse(Duration.ZERO));
    switch (caseReport.status()) {
      case PASSED -> writeFlakyAttempts(caseReport);
      case VIOLATION, MISSED -> writeProblem("failure", caseReport);
      case UNKNOWN, ERROR -> writeProblem("error", caseReport);
      case QUARANTINED, UNAVAILABLE, NOT_RUN ->
          emptyElement(
              3, "skipped", "message", caseReport.status().label() + ": " + caseReport.reason());
    }
    writeProperties(CaseReportDetails.of(caseReport));
    close(2);
  }

  private void openCase(String classname, String name, Duration wallTime)
      throws XMLStreamException {
    open(2, "testcase", "classname", classname, "name", name, "time", seconds(wallTime));
  }

  /** Puts the reason and the command first, since CI systems show only the first lines. */
  private void writeProblem(String element, CaseReport caseReport) throws XMLStreamException {
    String type = caseReport.status().label();
    String details = "\n" + String.join("\n", CaseReportDetails.lines(caseReport)) + "\n";
    writeResult(element, type, caseReport.allReasons().stream().findFirst().orElse(type), details);
  }

  private void writeFlakyAttempts(CaseReport caseReport) throws XMLStreamException {
    if (caseReport.testCase().replay().isPresent()) {
      return;
    }
    for (CaseRunResult attempt :
        caseReport.attempts().subList(0, caseReport.attempts().size() - 1)) {
      writeResult("flakyError", attempt.ending().label(), attempt.reason(), "");
    }
  }

  /**
   * Writes properties as {@code [[PROPERTY|name=value]]} lines, which several CI systems parse.
   * Strict parsers reject per-case property elements.
   */
  private void writeProperties(Map<String, String> properties) throws XMLStreamException {
    open(3, "system-out");
    for (Map.Entry<String, String> property : properties.entrySet()) {
      xml.writeCharacters(
          sanitize("\n[[PROPERTY|" + property.getKey() + "=" + property.getValue() + "]]"));
    }
    close(3);
  }

  private void newLine(int depth) throws XMLStreamException {
    xml.writeCharacters("\n" + "  ".repeat(depth));
  }

  private void writeResult(String element, String type, String message, String text)
      throws XMLStreamException {
    open(3, element, "type", type, "message", message);
    xml.writeCharacters(sanitize(text));
    xml.writeEndElement();
  }

  private void open(int depth, String element, Object... attributes) throws XMLStreamException {
    newLine(depth);
    xml.writeStartElement(element);
    writeAttributes(attributes);
  }

  private void emptyElement(int depth, String element, Object... attributes)
      throws XMLStreamException {
    newLine(depth);
    xml.writeEmptyElement(element);
    writeAttributes(attributes);
  }

  private void close(int depth) throws XMLStreamException {
    newLine(depth);
    xml.writeEndElement();
  }

  private void writeAttributes(Object... namesAndValues) throws XMLStreamException {
    for (int i = 0; i < namesAndValues.length; i += 2) {
      xml.writeAttribute(namesAndValues[i].toString(), sanitize(namesAndValues[i + 1].toString()));
    }
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.3f", time.toMillis() / 1e3);
  }

  /** Removes characters that XML 1.0 does not allow, which may come from histories. */
  private static String sanitize(String text) {
    return text.replaceAll("[^\\n\\t\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]", "");
  }
}
