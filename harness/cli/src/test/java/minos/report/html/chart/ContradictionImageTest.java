package minos.report.html.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import minos.report.picture.ContradictionChart;
import minos.report.run.RunReport;
import minos.report.run.SampleReports;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;

@DisplayName("The picture of a contradiction")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ContradictionImageTest {
  private final RunReport run = SampleReports.staleRead();
  private final String svg =
      ContradictionChart.toSvg(run.contradiction().orElseThrow(), run.faultPeriods());

  @Test
  void is_an_SVG_file_with_the_operations_that_contradict_each_other_and_no_others()
      throws Exception {
    Document image =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(svg)));

    assertEquals("http://www.w3.org/2000/svg", image.getDocumentElement().getAttribute("xmlns"));
    List<String> operations = new ArrayList<>();
    NodeList groups = image.getElementsByTagName("g");
    for (int i = 0; i < groups.getLength(); i++) {
      Element group = (Element) groups.item(i);
      if (group.getAttribute("class").startsWith("op ")) {
        operations.add(group.getElementsByTagName("title").item(0).getTextContent());
      }
    }
    assertEquals(
        List.of(
            "process 1: write 3 → ok, from 12.000 s to 12.004 s",
            "process 2: write 4 → ok, from 13.870 s to 13.880 s",
            "process 6: read → ok 3, answered by n1, from 14.200 s to 14.213 s"),
        operations);
  }
}
