package minos.store;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** An HTTP server on a free port, for the time of each test. */
public final class LoopbackHttpServer implements BeforeEachCallback, AfterEachCallback {
  private final HttpHandler handler;
  private Optional<HttpServer> server = Optional.empty();

  public LoopbackHttpServer(HttpHandler handler) {
    this.handler = handler;
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    server = Optional.of(HttpServer.create(address, 0, "/", handler));
    server.get().start();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    server.ifPresent(it -> it.stop(0));
  }

  public InetSocketAddress address() {
    return server.orElseThrow().getAddress();
  }
}
