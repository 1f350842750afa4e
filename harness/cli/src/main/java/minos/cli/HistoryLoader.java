package minos.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import minos.history.format.FieldNames;
import minos.history.format.HistoryTooLongException;
import minos.history.format.MalformedHistoryException;
import minos.history.read.FieldsAdvice;
import minos.history.read.HistoryReader;
import minos.history.read.LoadedHistory;
import minos.results.FileAccessException;

/**
 * Loads recorded histories for {@code minos check} and {@code minos convert}.
 *
 * @param lenient whether to skip malformed lines
 */
public record HistoryLoader(boolean lenient, FieldNames fieldNames) {

  public LoadedHistory load(Path file) throws BadArguments, FileAccessException {
    try {
      return FieldsAdvice.doubtUnreadTimes(
          HistoryReader.load(file, lenient, fieldNames), file, fieldNames);
    } catch (HistoryTooLongException e) {
      throw new FileAccessException(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw FileAccessException.readError(file, e);
    } catch (MalformedHistoryException e) {
      throw new BadArguments(
          FieldsAdvice.forFile(file, fieldNames).orElse(String.valueOf(e.getMessage())));
    }
  }

  /**
   * Loads a history from a stream.
   *
   * @param name the stream's name in messages
   */
  public LoadedHistory load(InputStream in, String name) throws BadArguments, IOException {
    try {
      return HistoryReader.load(in, name, lenient, fieldNames);
    } catch (MalformedHistoryException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  public LoadedHistory loadStandardInput() throws BadArguments, FileAccessException {
    try {
      return load(System.in, /* name= */ "-");
    } catch (IOException e) {
      throw new FileAccessException("cannot read standard input: " + e.getMessage());
    }
  }
}
