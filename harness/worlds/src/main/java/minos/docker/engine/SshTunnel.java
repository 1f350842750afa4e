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
 * Forwards the socket of a remote Docker engine to a local socket, with the user's own ssh, keys
 * and settings. Minos uses one tunnel per engine, which ends when Minos exits.
 *
 * @param socket the local end of the tunnel
 * @param host the real name of the Docker host, after resolving any alias in the ssh settings
 */
public record SshTunnel(Process ssh, URI socket, String host) {
  public static final String SCHEME = "ssh";

  private static final String READY_MARKER = "minos-tunnel-ready";
  private static final String DEFAULT_SOCKET = "/var/run/docker.sock";
  private static final String HOSTNAME_PREFIX = "hostname ";
  private static final Duration CONFIG_LOOKUP_TIMEOUT = Duration.ofSeconds(10);
  private static final Map<URI, SshTunnel> OPEN_TUNNELS = new HashMap<>();

  /**
   * Opens a tunnel, or reuses an open tunnel.
   *
   * @param endpoint {@code ssh://[user@]host[:port][/path/to/docker.sock]}
   * @throws IOException with ssh's last output line, if ssh is missing or fails
   */
  public static synchronized SshTunnel to(URI endpoint) throws IOException {
    SshTunnel tunnel = OPEN_TUNNELS.get(endpoint);
    if (tunnel == null || !tunnel.ssh.isAlive()) {
      tunnel = open(endpoint);
      OPEN_TUNNELS.put(endpoint, tunnel);
    }
    return tunnel;
  }

  private static SshTunnel open(URI endpoint) throws IOException {
    if (endpoint.getHost() == null) {
      throw new IOException("must be ssh://[user@]host[:port]");
    }
    Path folder = Files.createTempDirectory("minos-ssh-");
    Path socket = folder.resolve("docker.sock");
    folder.toFile().deleteOnExit();
    socket.toFile().deleteOnExit(); // files are deleted in reverse order of registration
    Process ssh = LocalProgram.of(sshCommand(endpoint, socket)).detached().start();
    List<String> outputLines = new ArrayList<>();
    BufferedReader output = ssh.inputReader();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.equals(READY_MARKER)) {
        return new SshTunnel(ssh, URI.create("unix://" + socket), resolveHost(endpoint));
      }
      outputLines.add(line.strip());
    }
    throw new IOException(
        outputLines.isEmpty() ? "ssh exited without any output" : outputLines.getLast());
  }

  /** Resolves a host alias through the user's ssh config. */
  private static String resolveHost(URI endpoint) {
    String destination = SCHEME + "://" + endpoint.getRawAuthority();
    return LocalProgram.of("ssh", "-G", destination)
        .run(CONFIG_LOOKUP_TIMEOUT)
        .output()
        .lines()
        .filter(line -> line.startsWith(HOSTNAME_PREFIX))
        .map(line -> line.substring(HOSTNAME_PREFIX.length()))
        .findFirst()
        .orElse(endpoint.getHost());
  }

  /**
   * The command that starts ssh, without prompts: nobody would answer them in an unattended run.
   */
  static List<String> sshCommand(URI endpoint, Path socket) {
    boolean hasSocketPath = endpoint.getPath().length() > "/".length();
    String remoteSocket = hasSocketPath ? endpoint.getPath() : DEFAULT_SOCKET;
    return List.of(
        "ssh",
        "-T",
        "-oBatchMode=yes",
        "-oConnectTimeout=10",
        "-oServerAliveInterval=10",
        "-oExitOnForwardFailure=yes",
        "-L" + socket + ":" + remoteSocket,
        SCHEME + "://" + endpoint.getRawAuthority(),
        // cat keeps the tunnel open until Minos exits, which closes ssh's stdin.
        "echo " + READY_MARKER + "; cat >/dev/null");
  }
}
