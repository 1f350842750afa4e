package example;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;

/** FileStore PORT FOLDER: a single server that keeps each key in a file. */
public final class FileStore {
  public static void main(String[] args) throws IOException {
    var address =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(args[0]));
    HttpServer server = HttpServer.create(address, 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            Path file =
                Path.of(args[1], "key" + exchange.getRequestURI().getPath().replaceAll("\\W", "-"));
            if (exchange.getRequestMethod().equals("PUT")) {
              Path draft = file.resolveSibling("draft");
              Files.write(
                  draft, exchange.getRequestBody().readAllBytes(), CREATE, TRUNCATE_EXISTING, SYNC);
              Files.move(draft, file, ATOMIC_MOVE);
              // Without this, a power loss may undo the rename.
              try (FileChannel folder = FileChannel.open(file.getParent())) {
                folder.force(true);
              }
              exchange.sendResponseHeaders(200, -1);
            } else if (Files.exists(file)) {
              exchange.sendResponseHeaders(200, Files.size(file));
              Files.copy(file, exchange.getResponseBody());
            } else {
              exchange.sendResponseHeaders(404, -1);
            }
          }
        });
    server.start();
  }
}
