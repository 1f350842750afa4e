package minos.cli.folder;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import minos.cli.BadArguments;
import minos.cli.Console;
import minos.cli.ExitCode;
import minos.cli.options.ResultsOption;
import minos.results.FileAccessException;
import minos.serve.ResultsServer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code minos serve}: shows the results in a browser. */
@Command(
    name = "serve",
    header = "Show the results in a browser.",
    description = {
      "",
      "Shows runs, suites over several nights, trends, and two runs side by side. Changes "
          + "nothing. Ends with Ctrl-C.",
      ""
    },
    mixinStandardHelpOptions = true)
public final class ServeCommand implements Callable<Integer> {
  private static final int PORT_MAX = 65_535;

  private final Console console;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      defaultValue = "7070",
      description = "Port to listen on; 0 for any free port (default: ${DEFAULT-VALUE}).")
  private int port = 7070;

  @Option(
      names = "--address",
      paramLabel = "ADDRESS",
      defaultValue = "127.0.0.1",
      description =
          "Address to listen on (default: ${DEFAULT-VALUE}, which only this machine can reach). On"
              + " any other address, everybody who can reach it can read the results; there is no"
              + " password.")
  private String address = "127.0.0.1";

  @Mixin private ResultsOption results = new ResultsOption();

  public ServeCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws BadArguments, FileAccessException, InterruptedException {
    if (port < 0 || port > PORT_MAX) {
      throw new BadArguments("--port " + port + ": must be from 0 to " + PORT_MAX);
    }
    if (!Files.isDirectory(results.folder())) {
      throw new BadArguments("no folder " + results.folder() + " yet; start a run with: minos run");
    }
    try (ResultsServer server = ResultsServer.start(results.folder(), host(), port)) {
      console.say(server.url() + " shows " + results.folder() + "; press Ctrl-C to stop");
      new CountDownLatch(1).await(); // blocks until Ctrl-C
      return ExitCode.VALID;
    } catch (IOException e) {
      throw new FileAccessException(
          "cannot listen on " + address + ":" + port + ": " + e.getMessage() + "; try --port 0");
    }
  }

  private InetAddress host() throws BadArguments {
    try {
      return InetAddress.getByName(address);
    } catch (UnknownHostException e) {
      throw new BadArguments("--address " + address + ": no such host");
    }
  }
}
