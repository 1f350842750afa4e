package minos.docker;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import minos.cluster.ClusterFailed;
import minos.docker.engine.EnginePing;
import minos.local.LocalProgram;
import minos.time.Polling;
import org.testcontainers.dockerclient.TransportConfig;

/**
 * A second engine, in a network of its own, as Docker Desktop and rootless engines have it: nothing
 * leads from here to its containers but the ports that it publishes, which appear at 127.0.0.1.
 */
record RemoteEngine(Path folder, Process daemon, Engine engine) implements AutoCloseable {
  private static final Duration START_LIMIT = Duration.ofSeconds(40);
  private static final String CLOSED = "closed";

  /**
   * In place of docker-proxy: listens in this machine's network and connects in the engine's. Tells
   * the engine through descriptor 3 that it is ready.
   */
  @SuppressWarnings("InlineFormatString") // long
  private static final String PROXY =
      """
      #!/usr/bin/perl
      use strict; use Socket; use IO::Select; use POSIX;
      my %%told = @ARGV;
      sub enter { syscall((POSIX::uname())[4] eq 'aarch64' ? 268 : 308, fileno($_[0]), 0) == 0 or die "setns: $!" }
      open(my $engine, '<', '/proc/self/ns/net') or die; open(my $here, '<', '/proc/%d/ns/net') or die;
      my $at = -e '%s' ? $engine : $here;
      enter($at); socket(my $door, PF_INET, SOCK_STREAM, 0);
      setsockopt($door, SOL_SOCKET, SO_REUSEADDR, 1);
      bind($door, sockaddr_in($told{'-host-port'}, INADDR_LOOPBACK)) or die "bind: $!"; listen($door, 99);
      enter($engine); open(my $ready, '>&=', 3); syswrite($ready, "0\\n"); close($ready);
      $SIG{CHLD} = 'IGNORE';
      while (accept(my $client, $door)) {
        next if fork;
        close($door);
        socket(my $server, PF_INET, SOCK_STREAM, 0);
        connect($server, sockaddr_in($told{'-container-port'}, inet_aton($told{'-container-ip'}))) or exit;
        my %%other = (fileno($client) => $server, fileno($server) => $client);
        my $both = IO::Select->new($client, $server);
        while (my @ready = $both->can_read) {
          for my $from (@ready) { sysread($from, my $bytes, 65536) or exit; syswrite($other{fileno($from)}, $bytes) }
        }
      }
      """;

  /** Starts it, and gives it the base image of another one. */
  static RemoteEngine start(Engine other) throws IOException, ClusterFailed {
    Path folder = Files.createTempDirectory("minos-engine-");
    Path proxy = folder.resolve("proxy");
    Files.writeString(
        proxy, PROXY.formatted(ProcessHandle.current().pid(), folder.resolve(CLOSED)));
    Files.setPosixFilePermissions(proxy, PosixFilePermissions.fromString("rwx------"));
    Process daemon =
        new ProcessBuilder(command(folder))
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    URI socket = URI.create("unix://" + folder.resolve("socket"));
    try {
      boolean answers =
          Polling.until(
              START_LIMIT,
              () -> EnginePing.whyUnreachable(socket, Duration.ofSeconds(1)).isEmpty());
      if (!answers) {
        throw new IOException("no answer: " + Files.readString(folder.resolve("log")));
      }
      RemoteEngine started =
          new RemoteEngine(
              folder,
              daemon,
              Engine.connect(List.of(TransportConfig.builder().dockerHost(socket).build())));
      try (InputStream image = other.client().saveImageCmd(Images.BASE).exec()) {
        started.engine().client().loadImageCmd(image).exec();
      }
      return started;
    } catch (Engine.Unreachable e) {
      end(daemon, folder);
      throw new ClusterFailed(String.valueOf(e.getMessage()), e);
    } catch (IOException | RuntimeException e) {
      end(daemon, folder);
      throw e;
    }
  }

  private static List<String> command(Path folder) {
    return List.of(
        "unshare",
        "--net",
        "bash",
        "-c",
        "ip link set lo up; exec \"$@\"",
        "-",
        "dockerd",
        "--data-root=" + folder.resolve("data"),
        "--exec-root=" + folder.resolve("run"),
        "--pidfile=" + folder.resolve("pid"),
        "--host=unix://" + folder.resolve("socket"),
        "--userland-proxy-path=" + folder.resolve("proxy"));
  }

  /** Whether the ports that it publishes from now on appear here. */
  void showPorts(boolean shown) throws IOException {
    Path closed = folder.resolve(CLOSED);
    if (shown) {
      Files.delete(closed);
    } else {
      Files.createFile(closed);
    }
  }

  @Override
  public void close() throws IOException {
    engine.close();
    end(daemon, folder);
  }

  private static void end(Process daemon, Path folder) throws IOException {
    daemon.destroy();
    daemon.onExit().completeOnTimeout(daemon, START_LIMIT.toSeconds(), TimeUnit.SECONDS).join();
    LocalProgram.of("rm", "-rf", "--one-file-system", folder.toString()).run(START_LIMIT);
  }
}
