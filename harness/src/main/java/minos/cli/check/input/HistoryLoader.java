package minos.cli.check.input;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import minos.cli.BadArguments;
import minos.history.format.FieldNames;
import minos.history.format.HistoryTooLongException;
import minos.history.format.MalformedHistoryException;
import minos.history.read.HistoryReader;
import minos.history.read.LoadedHistory;
import minos.results.FileAccessException;

/**
 * Loads the inputs of {@code minos check}.
 *
 * @param lenient whether to skip malformed lines
 */
public record HistoryLoader(boolean lenient, FieldNames names) {

  public LoadedHistory load(Path file) throws BadArguments, FileAccessException {
    try {
      return HistoryReader.load(file, lenient, names);
    } catch (HistoryTooLongException e) {
      throw new FileAccessException(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw FileAccessException.reading(file, e);
    } catch (MalformedHistoryException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    }
  }

  public LoadedHistory load(CheckInput.ClientFiles clients)
      throws BadArguments, FileAccessException {
    try (InputStream in = FilePerClientFolder.open(clients.files())) {
      return HistoryReader.load(in, clients.name(), lenient, names);
    } catch (MalformedHistoryException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw FileAccessException.reading(clients.folder(), e);
    }
  }

  public LoadedHistory loadInput() throws BadArguments, FileAccessException {
    try {
      return HistoryReader.load(System.in, CheckInput.INPUT, lenient, names);
    } catch (MalformedHistoryException e) {
      throw new BadArguments(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new FileAccessException("cannot read standard input: " + e.getMessage());
    }
  }
}
