package minos.secure;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/**
 * How a process authenticates itself and others.
 *
 * @param tls if present, secures all connections
 * @param token shared secret that clients send; empty for none. Servers send it, too, unless their
 *     certificates identify them
 */
public record Credentials(Optional<MutualTls> tls, String token) {
  private static final int MAX_TOKEN_BYTES = 128;

  /** No TLS and no token: every connection is accepted. */
  public static final Credentials NONE =
      new Credentials(/* tls= */ Optional.empty(), /* token= */ "");

  /**
   * Reads a token from a file, stripping surrounding whitespace.
   *
   * @throws IOException with a one-line message naming the file and problem
   */
  public static String token(Path file) throws IOException {
    String token;
    try {
      token = Files.readString(file).strip();
    } catch (IOException e) {
      throw new IOException(file + ": cannot be read: " + e, e);
    }
    int bytes = token.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > MAX_TOKEN_BYTES) {
      throw new IOException(
          file + ": the token has " + bytes + " bytes; expected 1 to " + MAX_TOKEN_BYTES);
    }
    return token;
  }

  /**
   * Starts TLS on an outgoing connection, if it is configured.
   *
   * @param serverName the name that the other side's certificate must contain; empty for any
   */
  public Socket secureOutgoing(Socket socket, Optional<String> serverName) throws IOException {
    return tls.isPresent() ? tls.get().secureOutgoing(socket, serverName) : socket;
  }

  /**
   * Starts TLS on an incoming connection, if configured.
   *
   * @throws IOException if the peer is not trusted, with a one-line reason
   */
  public Socket secureIncoming(Socket socket) throws IOException {
    if (tls.isEmpty()) {
      return socket;
    }
    try {
      return tls.get().secureIncoming(socket);
    } catch (SSLException e) {
      throw new UntrustedPeerException("TLS: " + messageWithRootCause(e), e);
    }
  }

  /**
   * Authenticates an incoming connection. With TLS, servers are checked by certificate; all other
   * cases use the token.
   *
   * @param connection as returned by {@link #secureIncoming}
   * @param serverName the peer's claimed name; empty for a client
   * @throws UntrustedPeerException with the reason if the check fails
   */
  public void authenticate(Socket connection, Optional<String> serverName, String presentedToken)
      throws IOException {
    if (serverName.isPresent() && connection instanceof SSLSocket tlsSocket) {
      Set<String> names = MutualTls.peerNames(tlsSocket);
      if (!names.contains(serverName.get())) {
        throw new UntrustedPeerException(
            "claims to be " + serverName.get() + ", but its certificate names " + names);
      }
    } else if (!token.isEmpty() && !matchesToken(presentedToken)) {
      throw new UntrustedPeerException(presentedToken.isEmpty() ? "missing token" : "wrong token");
    }
  }

  /** Compares a received token with the expected one in constant time. */
  private boolean matchesToken(String presentedToken) {
    return MessageDigest.isEqual(
        token.getBytes(StandardCharsets.UTF_8), presentedToken.getBytes(StandardCharsets.UTF_8));
  }

  private static String messageWithRootCause(Throwable e) {
    Throwable root = e;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return e.getCause() == null
        ? String.valueOf(e.getMessage())
        : e.getMessage() + ": " + root.getMessage();
  }

  /** Omits the token, since the string may be logged. */
  @Override
  public String toString() {
    return "Credentials[tls=" + tls.isPresent() + ", token=" + !token.isEmpty() + "]";
  }

  /**
   * A connection was refused because the other side is not trusted; the message is one line for the
   * log.
   */
  public static final class UntrustedPeerException extends IOException {
    UntrustedPeerException(String why) {
      super(why);
    }

    UntrustedPeerException(String why, Throwable cause) {
      super(why, cause);
    }
  }
}
