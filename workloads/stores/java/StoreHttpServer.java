import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.Executors;

/** Answers a request for /read/3 with what a store returns for {@code read} and {@code 3}. */
final class StoreHttpServer {
  interface Store {
    Object perform(String[] request) throws Exception;
  }

  private StoreHttpServer() {}

  static void start(String address, String port, Store store) throws IOException {
    // Otherwise the body of each response waits up to 40 ms for the ACK of its headers.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    HttpServer http = HttpServer.create(new InetSocketAddress(address, Integer.parseInt(port)), 0);
    http.setExecutor(Executors.newCachedThreadPool());
    http.createContext(
        "/",
        exchange -> {
          int status = 200;
          String result;
          try {
            String[] request = exchange.getRequestURI().getPath().substring(1).split("/");
            result = String.valueOf(store.perform(request));
          } catch (Throwable e) {
            status = 500;
            result = e.toString();
          }
          byte[] answer = result.getBytes();
          exchange.sendResponseHeaders(status, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    http.start();
  }
}
