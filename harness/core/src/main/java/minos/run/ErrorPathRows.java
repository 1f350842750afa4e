package minos.run;

import java.util.List;
import java.util.stream.Stream;
import minos.cluster.ErrorPath;

/** The table of error paths as text: a row for each crash point, and a column for each answer. */
public final class ErrorPathRows {
  public static final String LEGEND =
      "An error path is a call on a file with one answer that Linux can give there. Not reached:"
          + " the call did not come again while a fault waited. First start only: there was nothing"
          + " to lose yet. An empty cell is an answer that the call cannot get.";

  private ErrorPathRows() {}

  public static List<String> headings() {
    Stream<String> answers = Stream.of(ErrorPath.Answer.values()).map(it -> words(it.label()));
    return Stream.concat(Stream.of("call"), answers).toList();
  }

  public static List<List<String>> of(ErrorPathTable table) {
    return table.states().keySet().stream()
        .map(ErrorPath::point)
        .distinct()
        .map(point -> Stream.concat(Stream.of(point), cells(table, point)).toList())
        .toList();
  }

  private static Stream<String> cells(ErrorPathTable table, String point) {
    return Stream.of(ErrorPath.Answer.values())
        .map(answer -> table.states().get(new ErrorPath(point, answer)))
        .map(state -> state == null ? "" : words(state.label()));
  }

  private static String words(String label) {
    return label.replace('-', ' ');
  }
}
