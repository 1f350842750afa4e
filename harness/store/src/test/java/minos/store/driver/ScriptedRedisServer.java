package minos.store.driver;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Tells its role whenever it is asked, gives one prepared reply after the other, each to one
 * command, and closes the connection.
 */
final class ScriptedRedisServer implements AutoCloseable {
  private final ServerSocket socket;
  private volatile String role;
  private volatile boolean deniesRole;
  private volatile boolean hangsUp;
  private final List<String> commands = Collections.synchronizedList(new ArrayList<>());

  /**
   * @param replies in the Redis protocol, without the last end of line; empty for none yet
   */
  ScriptedRedisServer(String... replies) throws IOException {
    this("master", List.of(replies));
  }

  private ScriptedRedisServer(String role, List<String> replies) throws IOException {
    this.role = role;
    socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    Thread.ofPlatform().daemon().start(() -> serve(replies));
  }

  static ScriptedRedisServer replica() throws IOException {
    return new ScriptedRedisServer("slave", List.of());
  }

  void demote() {
    role = "slave";
  }

  /** Refuses ROLE, as for a user without dangerous commands. */
  void denyRole() {
    deniesRole = true;
  }

  /** Closes the connection after a command that it does not know, and does not know ROLE. */
  void hangUpAfterRole() {
    hangsUp = true;
  }

  String address() {
    return "127.0.0.1:" + socket.getLocalPort();
  }

  /** The commands so far, such as {@code GET register:1}. */
  List<String> commands() {
    return List.copyOf(commands);
  }

  private void serve(List<String> replies) {
    try (Socket client = socket.accept();
        BufferedReader in =
            new BufferedReader(
                new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8))) {

      for (String reply : replies) {
        commands.add(afterRoles(client, in));
        if (!reply.isEmpty()) {
          write(client, reply);
        }
      }
      commands.add(afterRoles(client, in));
    } catch (IOException e) {
      // The client is gone.
    }
    if (hangsUp && !socket.isClosed()) {
      serve(replies);
    }
  }

  private String afterRoles(Socket client, BufferedReader in) throws IOException {
    String command = command(in);
    while (command.equals("ROLE") || command.startsWith("HELLO")) {
      if (hangsUp) {
        write(client, "-ERR unknown");
        throw new IOException("hung up");
      }
      write(
          client,
          !command.equals("ROLE")
              ? "*2\r\n+role\r\n+" + role.replace("slave", "replica")
              : deniesRole ? "-NOPERM role" : "*1\r\n+" + role);
      command = command(in);
    }
    return command;
  }

  private static void write(Socket client, String reply) throws IOException {
    client.getOutputStream().write((reply + "\r\n").getBytes(StandardCharsets.UTF_8));
  }

  private static String command(BufferedReader in) throws IOException {
    String size = in.readLine();
    if (size == null) {
      throw new IOException("no more commands");
    }
    List<String> words = new ArrayList<>();
    for (int count = Integer.parseInt(size.substring(1)); count > 0; count--) {
      String ignored = in.readLine();
      words.add(in.readLine());
    }
    return String.join(" ", words);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
