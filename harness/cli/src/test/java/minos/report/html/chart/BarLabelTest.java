package minos.report.html.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import minos.report.picture.BarLabel;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator.ReplaceUnderscores;
import org.junit.jupiter.api.Test;

@DisplayName("The label of a bar")
@DisplayNameGeneration(ReplaceUnderscores.class)
class BarLabelTest {
  private static final String FAULT = "partition-halves n1 | n2 n3";

  @Test
  void is_whole_if_it_fits() {
    assertEquals("read → 36", BarLabel.ofOperation("read → 36", 9));
    assertEquals(FAULT, BarLabel.ofFault(FAULT, 27));
  }

  @Test
  void is_left_out_rather_than_cut_to_a_few_letters() {
    assertEquals("", BarLabel.ofOperation("read → 36", 8));
    assertEquals("", BarLabel.ofOperation("read → [7, 11, 21, 22]", 11));
    assertEquals("read → [7, …", BarLabel.ofOperation("read → [7, 11, 21, 22]", 12));
  }

  @Test
  void of_a_fault_loses_whole_words_only() {
    assertEquals("partition-halves", BarLabel.ofFault(FAULT, 26));
    assertEquals("partition", BarLabel.ofFault(FAULT, 15));
    assertEquals("", BarLabel.ofFault(FAULT, 8));
  }
}
