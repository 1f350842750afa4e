package minos.host.remote;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import minos.cluster.StoredFiles;
import minos.host.ServerFile;
import minos.host.cluster.FileGlob;
import minos.local.ShellText;

/**
 * How a server is started on a {@link RemoteHost}; paths are as the server sees them.
 *
 * @param prelude shell lines that precede the command, such as a {@code cd}
 * @param files the files to upload before the start, unless they exist already
 * @param logs files that are collected after the run
 * @param fileKindMatcher whether the file with a given name in {@code dataFolder} is of a given
 *     kind
 */
public record ServerLaunch(
    String prelude,
    List<String> command,
    Map<String, String> environment,
    List<ServerFile> files,
    Path dataFolder,
    List<FileGlob> logs,
    BiPredicate<StoredFiles.Kind, String> fileKindMatcher) {

  /**
   * Returns the {@code launch} script that {@code node.sh}, Minos's helper on the host, runs. The
   * launch script sets an unused resource limit to a unique number (the mark), by which {@code
   * node.sh} recognizes all processes of the server. In {@code folder}, it writes its own pid to
   * {@code first}, and the server's output and exit code to {@code output} and {@code exit}.
   */
  String script(String folder) {
    String variables =
        environment.entrySet().stream()
            .map(variable ->
                "export " + ShellText.quote(variable.getKey() + "=" + variable.getValue()) + "\n")
            .collect(Collectors.joining());
    return """
    read -r mark <%1$s/mark
    ulimit -w "$mark" || ulimit -x "$mark" # the option for file locks in dash, and in bash
    echo $$ >%1$s/first
    (
    %2$s%3$s
    exec %4$s
    ) </dev/null >>%1$s/output 2>&1
    echo $? >%1$s/exit
    """
        .formatted(folder, variables, prelude, ShellText.quoteAll(command));
  }
}
