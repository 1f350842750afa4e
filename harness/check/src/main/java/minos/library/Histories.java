package minos.library;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import minos.history.History;
import minos.history.Op;
import minos.history.format.FieldNames;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.history.read.LoadedHistory;
import minos.history.read.jepsen.JepsenRunFolder;
import minos.history.read.operation.OperationHistoryBuilder;
import minos.history.read.operation.OperationHistoryBuilder.Exchange;
import minos.model.Call;
import minos.model.Model;
import minos.model.Models;

/** Makes histories from calls in memory, and reads them from files. */
public final class Histories {
  private Histories() {}

  /**
   * The history of these calls, which may be in any order. Calls of different clients that touch in
   * time are concurrent.
   *
   * @throws IllegalArgumentException if a call ends before it begins, or a value is no JSON value
   */
  public static History of(List<TimedCall> calls) {
    OperationHistoryBuilder history = new OperationHistoryBuilder();
    history.keepProcesses();
    for (TimedCall timed : calls) {
      Call call = timed.call();
      Exchange said =
          new Exchange(
              call.f(), call.argument(), call.result(), call.known() ? Op.Type.OK : Op.Type.INFO);
      history.add(timed.client(), timed.key(), said, timed.start(), timed.end());
    }
    return history.columns().builder().columns().history();
  }

  /**
   * Reads the folder of a run of Jepsen, or a file: EDN, Jepsen's log, JSON or CSV, also gzipped.
   *
   * @param warnings receives what was assumed or left out, such as a last line that is cut off
   * @throws IOException also if the file is malformed; the message names the line
   */
  public static History read(Path path, Consumer<String> warnings) throws IOException {
    return read(path, FieldNames.USUAL, warnings);
  }

  /** The same for a given model. One of your own gets refusals and whole records, as recorded. */
  public static History read(Path path, Model<?> model, Consumer<String> warnings)
      throws IOException {
    return read(path, FieldNames.USUAL.forOwnModel(!Models.isBuiltIn(model)), warnings);
  }

  private static History read(Path path, FieldNames names, Consumer<String> warnings)
      throws IOException {
    Path file =
        !Files.isDirectory(path)
            ? path
            : JepsenRunFolder.history(path)
                .or(() -> Optional.of(path.resolve("history.edn")).filter(Files::exists))
                .orElseThrow(() ->
                    new IOException(
                        path + " is no folder of a run of Jepsen; name the file of the history"));
    try {
      LoadedHistory loaded = HistoryReader.load(file, false, names);
      if (!loaded.columns().hasRealTime()) {
        throw new IOException(file + " has no order in real time; check it with minos check");
      }
      loaded.warnings().forEach(warnings);
      return loaded.columns().history();
    } catch (MalformedHistoryException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
