package minos.store.driver;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import minos.cluster.AnswerBuffer;
import minos.cluster.UnreadableAnswerException;
import minos.store.http.TlsSettings;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands in the Redis serialization protocol (RESP2) and reads the replies: a {@code
 * String}, a {@code Long}, a {@code List}, an {@link ErrorReply}, or null.
 *
 * <p>Thread-safe. Commands from different threads are pipelined, and each thread reads its replies
 * in send order.
 */
final class RespConnection implements AutoCloseable {
  private final Socket socket;
  private final InputStream in;
  private final OutputStream out;

  /** Completes with true once all outstanding replies are read, or false on failure. */
  private CompletableFuture<Boolean> allRepliesRead = CompletableFuture.completedFuture(true);

  /** A reply that reports an error, such as {@code READONLY You can't write against a replica}. */
  record ErrorReply(String message) {
    /** The first word, which identifies the kind of error. */
    String code() {
      return message.split(" ", 2)[0];
    }
  }

  /**
   * Connects to a server.
   *
   * @param settings includes the timeout for each reply
   */
  RespConnection(InetSocketAddress server, Duration connectTimeout, DriverSettings settings)
      throws IOException {
    socket = new Socket();
    try {
      socket.setTcpNoDelay(true);
      socket.setSoTimeout((int) settings.timeout().toMillis());
      socket.connect(server, (int) connectTimeout.toMillis());
      Optional<TlsSettings> tls = settings.connection().tls();
      Socket transport =
          tls.isPresent() ? TlsSettings.handshake(tls, socket, server.getHostString()) : socket;
      in = new BufferedInputStream(transport.getInputStream());
      out = transport.getOutputStream();
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Sends several commands together, and returns their replies. A caller can keep other senders out
   * between two calls by synchronizing on this object.
   */
  List<@Nullable Object> send(List<List<String>> commands) throws IOException {
    CompletableFuture<Boolean> ownRepliesRead = new CompletableFuture<>();
    try {
      boolean earlierRepliesWereRead = enqueue(commands, ownRepliesRead).join();
      if (!earlierRepliesWereRead) {
        // The next reply could belong to an earlier command.
        throw new IOException("an earlier command on the same connection got no reply");
      }
      List<@Nullable Object> replies = readReplies(commands.size());
      ownRepliesRead.complete(true);
      return replies;
    } finally {
      ownRepliesRead.complete(false); // Has no effect after a success.
    }
  }

  /**
   * Writes commands, and returns a future that completes when all earlier replies have been read.
   */
  private synchronized CompletableFuture<Boolean> enqueue(
      List<List<String>> commands, CompletableFuture<Boolean> ownRepliesRead) throws IOException {
    CompletableFuture<Boolean> earlierRepliesRead = allRepliesRead;
    allRepliesRead = ownRepliesRead;
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    for (List<String> command : commands) {
      writeLine(request, "*" + command.size());
      for (String argument : command) {
        writeLine(request, "$" + argument.getBytes(StandardCharsets.UTF_8).length);
        writeLine(request, argument);
      }
    }
    request.writeTo(out);
    return earlierRepliesRead;
  }

  private static void writeLine(ByteArrayOutputStream request, String line) {
    request.writeBytes((line + "\r\n").getBytes(StandardCharsets.UTF_8));
  }

  private @Nullable Object readReply() throws IOException {
    String line = readLine();
    String payload = line.isEmpty() ? "" : line.substring(1);
    char type = line.isEmpty() ? ' ' : line.charAt(0);
    return switch (type) {
      case '+' -> payload;
      case '-' -> new ErrorReply(payload);
      case ':' -> parseLong(payload);
      case '$' -> readBulkString(parseSize(payload));
      case '*' -> parseSize(payload) < 0 ? null : readReplies(parseSize(payload));
      default -> throw new IOException("not a reply of the Redis protocol: " + line);
    };
  }

  /** Reads a string of this size; returns null if the size is negative. */
  private @Nullable String readBulkString(int size) throws IOException {
    if (size < 0) {
      return null;
    }
    try (AnswerBuffer text = new AnswerBuffer()) {
      boolean hasAllBytes = text.addFrom(in, size);
      if (!hasAllBytes || !readLine().isEmpty()) {
        throw new EOFException("the reply is incomplete");
      }
      return text.drain();
    }
  }

  private List<@Nullable Object> readReplies(int size) throws IOException {
    List<@Nullable Object> elements = new ArrayList<>();
    for (int count = 0; count < size; count++) {
      elements.add(readReply());
    }
    return elements;
  }

  private static int parseSize(String text) throws IOException {
    long size = parseLong(text);
    if (size > AnswerBuffer.BYTES_MAX) {
      throw new UnreadableAnswerException(AnswerBuffer.TOO_LARGE_ERROR);
    }
    return (int) size;
  }

  private static long parseLong(String text) throws IOException {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      throw new IOException("not a number in a reply of the Redis protocol: " + text, e);
    }
  }

  private String readLine() throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException("the server closed the connection");
      }
      if (next != '\r') {
        line.write(next);
      }
    }
    return line.toString(StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
