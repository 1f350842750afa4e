package minos.cli;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import minos.check.Budget;
import minos.check.Limits;
import minos.cli.options.HistoryFieldsOption;
import minos.cli.options.OutputFile;
import minos.history.convert.ExportTarget;
import minos.history.convert.HistoryConverter;
import minos.history.convert.HistoryConverter.Conversion;
import minos.history.convert.NotRepresentableException;
import minos.history.format.FieldNames;
import minos.history.format.HistoryFormat;
import minos.history.read.LoadedHistory;
import minos.history.read.jepsen.JepsenRunFolder;
import minos.recorded.CheckerChoice;
import minos.recorded.RecordedCheck;
import minos.recorded.infer.JepsenTest;
import minos.results.FileAccessException;
import minos.results.RunFolder;
import minos.time.RealTime;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code minos convert}: writes a history in another format. */
@Command(
    name = "convert",
    header = "Write a history in another format.",
    description = {
      "",
      "Reports what the other format cannot express.",
      "",
      "Formats: jsonl (Minos), edn (Jepsen and Knossos), log (Jepsen's log), kv "
          + "(porcupine's key-value histories), csv (a table). The format of IN is detected.",
      "",
      "For other tools: knossos (a folder with a file for each key), elle (transactions), jepsen "
          + "(a run's folder for Jepsen's web page).",
      ""
    },
    mixinStandardHelpOptions = true,
    exitCodeList = {
      "0:written",
      "254:bad arguments, an invalid history, or one that the format cannot express",
      "255:Minos itself failed"
    },
    footer = {
      "  minos convert results/latest history.edn",
      "  minos convert --to knossos results/latest keys",
      "  minos convert etcd_000.log etcd.jsonl.gz",
      "  minos convert --to csv history.edn | column -s, -t"
    })
final class ConvertCommand implements Callable<Integer> {
  /** The argument that means standard input or standard output. */
  private static final String STDIO_ARGUMENT = "-";

  private final Console console;

  @Parameters(
      index = "0",
      paramLabel = "IN",
      description = "History file, run's folder (also Jepsen's), or - for standard input.")
  private String input = STDIO_ARGUMENT;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OUT",
      description =
          "File to write, gzipped if it ends in .gz (default: standard output); a new folder for"
              + " knossos and jepsen.")
  private String output = STDIO_ARGUMENT;

  @Option(
      names = "--to",
      paramLabel = "FORMAT",
      description =
          "Format to write: jsonl, edn, log, kv or csv (default: by the extension of OUT); or the"
              + " tool to write for: knossos, elle or jepsen.")
  private @Nullable String targetFormat;

  @Option(names = "--lenient", description = "Skip malformed lines and list them.")
  private boolean lenient;

  @Mixin private HistoryFieldsOption fields = new HistoryFieldsOption();

  ConvertCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws BadArguments, FileAccessException {
    Optional<ExportTarget> tool = Optional.ofNullable(targetFormat).flatMap(ExportTarget::named);
    Optional<HistoryFormat> format = tool.isPresent() ? Optional.empty() : Optional.of(format());
    // Of the tools, only Elle gets a file.
    boolean writesFolder = tool.isPresent() && tool.get() != ExportTarget.ELLE;
    if (writesFolder && output.equals(STDIO_ARGUMENT)) {
      throw new BadArguments(
          "--to "
              + targetFormat
              + " writes a folder; give the folder's name as second argument, after "
              + input);
    }
    Optional<OutputFile> file =
        writesFolder || output.equals(STDIO_ARGUMENT)
            ? Optional.empty()
            : Optional.of(
                OutputFile.claim(
                    "convert",
                    Path.of(output),
                    OutputFile.Kind.CONVERTED_HISTORY,
                    List.of(Path.of(input))));
    try {
      List<String> notes;
      if (writesFolder) {
        LoadedHistory loaded = load();
        notes =
            withNotesOf(
                loaded,
                ExportFolderWriter.write(
                    loaded.columns(), tool.orElseThrow(), Path.of(input), Path.of(output)));
      } else {
        Conversion conversion = prepare(format);
        notes = file.isEmpty() ? writeToStdout(conversion) : writeToFile(conversion, file.get());
      }
      notes.forEach(note -> console.complain("note: " + note));
      return ExitCode.VALID;
    } catch (NotRepresentableException e) {
      throw new BadArguments(input + ": " + e.getMessage());
    }
  }

  /** The new file has only one reading, so that must not be a guess that decides its verdict. */
  private void requireOneVerdict(LoadedHistory loaded) throws BadArguments {
    Optional<String> unsettled =
        RecordedCheck.within(
                new Budget(Limits.DEFAULT, new RealTime()::nanos),
                columns -> CheckerChoice.defaults().inferCheckers(columns, JepsenTest.NONE))
            .findUnsettled(loaded);
    if (unsettled.isPresent()) {
      throw new BadArguments(input + ": " + unsettled.get());
    }
  }

  /** Without a format, the conversion is for Elle. */
  private Conversion prepare(Optional<HistoryFormat> format)
      throws BadArguments, FileAccessException {
    Optional<Conversion> inPieces = format.isPresent() ? inPieces(format.get()) : Optional.empty();
    if (inPieces.isPresent()) {
      return inPieces.get();
    }
    LoadedHistory loaded = load();
    return out ->
        withNotesOf(
            loaded,
            format.isPresent()
                ? HistoryConverter.write(loaded.columns(), format.get(), out)
                : HistoryConverter.writeForElle(loaded.columns(), out));
  }

  private Optional<Conversion> inPieces(HistoryFormat format) throws BadArguments {
    FieldNames names = fields.names();
    boolean isPlainFile =
        !input.equals(STDIO_ARGUMENT)
            && Files.isRegularFile(inputFile())
            && names.customNames().isEmpty()
            && names.readings().isEmpty();
    try {
      return isPlainFile ? HistoryConverter.inPieces(inputFile(), format) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // The loader says what is wrong with the file.
    }
  }

  private List<String> withNotesOf(LoadedHistory loaded, List<String> losses) {
    return Stream.concat(loaded.notes().stream().map(note -> input + ": " + note), losses.stream())
        .toList();
  }

  private HistoryFormat format() throws BadArguments {
    if (targetFormat != null) {
      String errorMessage =
          "--to %s is not a format; use one of %s, %s"
              .formatted(targetFormat, HistoryFormat.labels(), ExportTarget.labels());
      return HistoryFormat.named(targetFormat).orElseThrow(() -> new BadArguments(errorMessage));
    }
    String prefix = output.equals(STDIO_ARGUMENT) ? "" : output + " has no known extension; ";
    return HistoryFormat.ofFileName(output)
        .orElseThrow(() ->
            new BadArguments(prefix + "name the format with --to: " + HistoryFormat.labels()));
  }

  private LoadedHistory load() throws BadArguments, FileAccessException {
    HistoryLoader loader = new HistoryLoader(lenient, fields.names());
    boolean isStandardInput = input.equals(STDIO_ARGUMENT);
    BadArguments.unless(
        isStandardInput || Files.exists(inputFile()),
        "cannot read " + inputFile() + ": no such file");
    LoadedHistory loaded = isStandardInput ? loader.loadStandardInput() : loader.load(inputFile());
    loaded.warnings().forEach(warning -> console.complain("warning: " + warning));
    if (!loaded.columns().hasRealTime()) {
      throw new BadArguments(
          input + " has only the order within each session, which none of the formats can express");
    }
    requireOneVerdict(loaded);
    return loaded;
  }

  /** The input, or the history file in it if it is the folder of a Minos or Jepsen run. */
  private Path inputFile() {
    Path folder = Path.of(input);
    if (!Files.isDirectory(folder)) {
      return folder;
    }
    Path minosHistory = new RunFolder(folder).historyFile();
    return Files.exists(minosHistory)
        ? minosHistory
        : JepsenRunFolder.historyFile(folder).orElse(minosHistory);
  }

  private List<String> writeToStdout(Conversion conversion)
      throws FileAccessException, NotRepresentableException {
    try {
      List<String> notes = conversion.writeTo(console.out());
      console.out().flush();
      return notes;
    } catch (IOException e) {
      throw new FileAccessException("cannot write to standard output: " + e.getMessage());
    }
  }

  /** Writes to a temporary file first, so that the target is never incomplete. */
  private List<String> writeToFile(Conversion conversion, OutputFile target)
      throws FileAccessException, NotRepresentableException {
    Path tempFile = Path.of(output + "." + ProcessHandle.current().pid() + ".part");
    try {
      if (target.isStream()) {
        return write(conversion, target.open());
      }
      List<String> notes = write(conversion, Files.newOutputStream(tempFile));
      target.replaceWith(tempFile);
      return notes;
    } catch (IOException e) {
      throw FileAccessException.userFileWriteError(target.path(), e);
    } finally {
      tempFile.toFile().delete();
    }
  }

  private List<String> write(Conversion conversion, OutputStream file)
      throws IOException, NotRepresentableException {
    try (file;
        OutputStream bytes = output.endsWith(".gz") ? new GZIPOutputStream(file) : file;
        Writer writer = new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8))) {
      return conversion.writeTo(writer);
    }
  }
}
