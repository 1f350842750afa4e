package minos.store.http;

import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import minos.cluster.AnswerBuffer;
import minos.store.http.HttpClientPool.Request;
import minos.store.http.HttpClientPool.Response;
import minos.text.Base64Text;
import minos.time.RealTime;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.DefaultConnectionReuseStrategy;
import org.apache.hc.core5.http.impl.io.DefaultBHttpClientConnection;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.impl.io.SocketHolder;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.http.protocol.HttpCoreContext;
import org.apache.hc.core5.io.Closer;

/** One connection to a server, for one request at a time. */
final class HttpServerConnection implements AutoCloseable {
  private static final int CONNECT_TIMEOUT_MILLIS = 500;
  private static final int HANDSHAKE_TIMEOUT_MILLIS = 2_000;
  private static final int HEADER_LINE_MAX = 1 << 16;
  private static final int HEADERS_MAX = 1_000;
  private static final HttpRequestExecutor EXECUTOR = new HttpRequestExecutor();

  private final Socket tcpSocket;
  private final DeadlineStream in;
  private final DefaultBHttpClientConnection http;

  private boolean isReusable;

  /**
   * Wraps a connected socket.
   *
   * @param socket the TCP socket itself, or a TLS socket on top of it
   */
  private HttpServerConnection(Socket tcpSocket, Socket socket) throws IOException {
    this.tcpSocket = tcpSocket;
    this.in = new DeadlineStream(socket);
    // The overrides make Apache HttpCore read from the DeadlineStream, not from the socket.
    this.http =
        new DefaultBHttpClientConnection(
            Http1Config.custom()
                .setMaxLineLength(HEADER_LINE_MAX)
                .setMaxHeaderCount(HEADERS_MAX)
                .build()) {
          @Override
          public void bind(Socket bound) throws IOException {
            bind(
                new SocketHolder(bound) {
                  @Override
                  protected InputStream getInputStream(Socket any) {
                    return in;
                  }
                });
          }
        };
    http.bind(socket);
  }

  /**
   * Connects to the server of a URI.
   *
   * @throws ConnectException for any failure, since no request was sent
   */
  static HttpServerConnection open(URI uri, Optional<TlsSettings> tls) throws ConnectException {
    boolean isSecure = uri.getScheme().equals("https");
    int defaultPort = isSecure ? 443 : 80;
    int port = uri.getPort() >= 0 ? uri.getPort() : defaultPort;
    Socket tcpSocket = new Socket();
    try {
      tcpSocket.setTcpNoDelay(true);
      tcpSocket.connect(new InetSocketAddress(uri.getHost(), port), CONNECT_TIMEOUT_MILLIS);
      tcpSocket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
      return new HttpServerConnection(
          tcpSocket, isSecure ? TlsSettings.handshake(tls, tcpSocket, uri.getHost()) : tcpSocket);
    } catch (IOException e) {
      Closer.closeQuietly(tcpSocket);
      String message =
          e instanceof ConnectException ? "connection refused" : "no connection: " + e.getMessage();
      throw (ConnectException) new ConnectException(message).initCause(e);
    }
  }

  Response send(Request request, Duration timeout) throws IOException {
    isReusable = false;
    in.expectHeaderWithin(timeout);
    ClassicHttpRequest httpRequest = toHttpRequest(request);
    HttpCoreContext context = HttpCoreContext.create();
    try {
      ClassicHttpResponse response = EXECUTOR.execute(httpRequest, http, context);
      in.expectBody();
      HttpEntity entity = response.getEntity();
      String body = entity == null ? "" : AnswerBuffer.readAll(entity.getContent());
      isReusable =
          DefaultConnectionReuseStrategy.INSTANCE.keepAlive(httpRequest, response, context);
      boolean hasExplicitEnd =
          entity == null || entity.isChunked() || entity.getContentLength() >= 0;
      Map<String, String> headers = new HashMap<>();
      for (Header header : response.getHeaders()) {
        headers.putIfAbsent(
            header.getName().toLowerCase(Locale.ROOT), Objects.toString(header.getValue(), ""));
      }
      return new Response(response.getCode(), body, hasExplicitEnd, headers);
    } catch (HttpException e) {
      throw new IOException("the response is not HTTP: " + e.getMessage(), e);
    }
  }

  /** Returns the body of a response that never ends; closing it closes the connection. */
  InputStream stream(Request request, Duration timeout) throws IOException {
    in.expectHeaderWithin(timeout);
    try {
      ClassicHttpResponse response =
          EXECUTOR.execute(toHttpRequest(request), http, HttpCoreContext.create());
      if (response.getCode() != HttpStatus.SC_OK || response.getEntity() == null) {
        throw new IOException("HTTP " + response.getCode());
      }
      in.expectEndlessBody();
      return new FilterInputStream(response.getEntity().getContent()) {
        @Override
        public void close() {
          HttpServerConnection.this.close();
        }
      };
    } catch (HttpException e) {
      throw new IOException("the response is not HTTP: " + e.getMessage(), e);
    }
  }

  private static ClassicHttpRequest toHttpRequest(Request request) {
    URI uri = request.uri();
    String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
    String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
    ClassicHttpRequest encoded = new BasicClassicHttpRequest(request.method(), path + query);
    encoded.setHeader(
        HttpHeaders.HOST, uri.getHost() + (uri.getPort() < 0 ? "" : ":" + uri.getPort()));
    encoded.setHeader(HttpHeaders.USER_AGENT, "minos");
    if (uri.getUserInfo() != null) {
      encoded.setHeader(HttpHeaders.AUTHORIZATION, "Basic " + Base64Text.encode(uri.getUserInfo()));
    }
    request.headers().forEach(encoded::setHeader);
    if (request.body().isPresent() || !request.method().equals("GET")) {
      byte[] body = request.body().orElse("").getBytes(StandardCharsets.UTF_8);
      encoded.setHeader(HttpHeaders.CONTENT_LENGTH, body.length);
      encoded.setEntity(new ByteArrayEntity(body, /* contentType= */ null));
    }
    return encoded;
  }

  /** Whether the connection can take another request after the latest response. */
  boolean isReusable() {
    return isReusable;
  }

  /**
   * Returns false for a stale connection, such as one to a killed server. A write on that
   * connection would end with an unknown outcome. Skips the check if data has only just arrived.
   */
  boolean isStillOpen() {
    return in.hasJustRead() || in.isOpenAndIdle();
  }

  @Override
  public void close() {
    Closer.closeQuietly(tcpSocket);
  }

  /** A socket input stream with one deadline for the whole response. */
  static final class DeadlineStream extends FilterInputStream {
    private static final long RECENT_READ_NANOS = 10_000_000;

    private final Socket socket;
    private final RealTime clock = new RealTime();
    private long deadlineNanos;
    private long lastReadNanos;
    private boolean isInHeader;

    DeadlineStream(Socket socket) throws IOException {
      super(socket.getInputStream());
      this.socket = socket;
    }

    void expectHeaderWithin(Duration timeout) {
      deadlineNanos = clock.nanos() + timeout.toNanos();
      isInHeader = true;
    }

    void expectBody() {
      isInHeader = false;
    }

    void expectEndlessBody() {
      deadlineNanos = clock.nanos() + Duration.ofDays(1).toNanos();
      isInHeader = false;
    }

    boolean hasJustRead() {
      return clock.nanos() - lastReadNanos < RECENT_READ_NANOS;
    }

    /**
     * Whether the connection is open and idle: a 1 ms read times out, with neither data nor EOF.
     */
    boolean isOpenAndIdle() {
      try {
        socket.setSoTimeout(1);
        int unused = in.read();
        return false;
      } catch (IOException e) {
        return e instanceof SocketTimeoutException;
      }
    }

    /**
     * Reads with the time that is left until the deadline.
     *
     * @throws EOFException if the stream ends within a header, which the parser would mistake for a
     *     complete header
     */
    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      // Comparing the time of the last read, not the current time, allows one read past the
      // deadline, in case Minos itself was slow.
      if (lastReadNanos > deadlineNanos) {
        throw new SocketTimeoutException("Read timed out");
      }
      long millisLeft = (deadlineNanos - clock.nanos()) / 1_000_000;
      socket.setSoTimeout((int) Math.max(1, millisLeft));
      int count = in.read(bytes, from, length);
      lastReadNanos = clock.nanos();
      if (count < 0 && isInHeader) {
        throw new EOFException("connection closed without an answer");
      }
      return count;
    }
  }
}
