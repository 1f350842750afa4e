package minos.docker.engine;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.local.LocalProgram;

/**
 * Forwards the socket of a remote engine to a local one, with the user's own ssh, keys and
 * settings. Minos uses one tunnel per engine, which ends with its process.
 *
 * @param socket the local socket of the engine
 * @param host the real name of the Docker host, which may be an alias in the settings of ssh
 */
public record SshTunnel(Process ssh, URI socket, String host) {
  public static final String SCHEME = "ssh";

  private static final String READY = "minos-tunnel-ready";
  private static final String USUAL_SOCKET = "/var/run/docker.sock";
  private static final String HOST = "hostname ";
  private static final Duration LIMIT = Duration.ofSeconds(10);
  private static final Map<URI, SshTunnel> OPEN = new HashMap<>();

  /**
   * Opens a tunnel, or returns the open one.
   *
   * @param engine {@code ssh://[user@]host[:port][/path/to/docker.sock]}
   * @throws IOException if ssh is missing or fails; the message is its last output
   */
  public static synchronized SshTunnel to(URI engine) throws IOException {
    SshTunnel tunnel = OPEN.get(engine);
    if (tunnel == null || !tunnel.ssh.isAlive()) {
      tunnel = open(engine);
      OPEN.put(engine, tunnel);
    }
    return tunnel;
  }

  private static SshTunnel open(URI engine) throws IOException {
    if (engine.getHost() == null) {
      throw new IOException("must be ssh://[user@]host[:port]");
    }
    Path folder = Files.createTempDirectory("minos-ssh-");
    Path socket = folder.resolve("docker.sock");
    folder.toFile().deleteOnExit();
    socket.toFile().deleteOnExit(); // the last one named goes first
    Process ssh = LocalProgram.of(words(engine, socket)).detached().start();
    List<String> said = new ArrayList<>();
    BufferedReader output = ssh.inputReader();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.equals(READY)) {
        return new SshTunnel(ssh, URI.create("unix://" + socket), host(engine));
      }
      said.add(line.strip());
    }
    throw new IOException(said.isEmpty() ? "ssh exited without any output" : said.getLast());
  }

  /** Resolves an alias of the user's ssh settings. */
  private static String host(URI engine) {
    String asked = SCHEME + "://" + engine.getRawAuthority();
    return LocalProgram.of("ssh", "-G", asked)
        .run(LIMIT)
        .output()
        .lines()
        .filter(line -> line.startsWith(HOST))
        .map(line -> line.substring(HOST.length()))
        .findFirst()
        .orElse(engine.getHost());
  }

  /**
   * The command that starts ssh, without prompts: nobody would answer them in an unattended run.
   */
  static List<String> words(URI engine, Path socket) {
    String there = engine.getPath().length() > 1 ? engine.getPath() : USUAL_SOCKET;
    return List.of(
        "ssh",
        "-T",
        "-oBatchMode=yes",
        "-oConnectTimeout=10",
        "-oServerAliveInterval=10",
        "-oExitOnForwardFailure=yes",
        "-L" + socket + ":" + there,
        SCHEME + "://" + engine.getRawAuthority(),
        "echo " + READY + "; cat >/dev/null");
  }
}
