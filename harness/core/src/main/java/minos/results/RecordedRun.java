package minos.results;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import minos.fault.schedule.FaultScript;
import minos.history.History;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.run.Test;

/**
 * A recorded run, with everything needed to repeat all or part of it.
 *
 * @param faults with the targets that were chosen, ordered by request time; without those that
 *     never took effect
 */
public record RecordedRun(
    RunFolder folder, RunInfo info, History history, List<FaultScript.Entry> faults) {

  /**
   * @throws FileAccessException naming the file that is missing or invalid
   */
  public static RecordedRun in(RunFolder folder) throws FileAccessException {
    RunInfo info = RunInfo.read(folder);
    if (!Files.exists(folder.history())) {
      throw new FileAccessException(
          folder.path()
              + " has no history, because --runs keeps none for valid runs; to get it, run "
              + info.repeatCommand(folder.path().toString()));
    }
    try {
      return new RecordedRun(
          folder, info, HistoryReader.readOwn(folder.history()).history(), faults(folder, info));
    } catch (IOException e) {
      throw FileAccessException.reading(folder.history(), e);
    } catch (MalformedHistoryException e) {
      throw new FileAccessException(String.valueOf(e.getMessage()));
    }
  }

  private static List<FaultScript.Entry> faults(RunFolder folder, RunInfo info)
      throws FileAccessException {
    Test test = info.test();
    if (test.faults().script().filter(script -> !script.isScenario()).isPresent()) {
      return test.faults().script().get().entries();
    }
    if (!Files.exists(folder.faults())) {
      throw new FileAccessException(
          folder.path()
              + " is unfinished: the run has not ended yet, or was aborted; wait for it, or run "
              + info.repeatCommand(folder.path().toString()));
    }
    return FaultsJson.applied(folder.faults(), test.nodeNames());
  }
}
