package minos.docker.image;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import minos.cluster.ClusterFailed;
import minos.cluster.StartProgress;
import minos.docker.Engine;
import minos.docker.Images;
import minos.docker.RequiresDocker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DisplayNameGeneration;
import org.junit.jupiter.api.DisplayNameGenerator;
import org.junit.jupiter.api.Test;

/** With a registry of our own on this machine, which has one image of a single empty layer. */
@RequiresDocker
@DisplayName("An image that the engine lacks")
@DisplayNameGeneration(DisplayNameGenerator.ReplaceUnderscores.class)
class ImagePullerTest {
  private static final int TLS = 0x16;
  private static final String MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";
  private static final String LAYER = "application/vnd.docker.image.rootfs.diff.tar";

  private final Map<String, byte[]> blobs = new ConcurrentHashMap<>();
  private final CountDownLatch end = new CountDownLatch(1);
  private volatile boolean silent;
  private Engine engine;
  private ServerSocket server;
  private String image;

  @BeforeEach
  void open() throws Exception {
    engine = Engine.connect();
    server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    Thread.ofPlatform().daemon().start(this::serve);
    image = "127.0.0.1:" + server.getLocalPort() + "/minos-test:1";
  }

  @AfterEach
  void close() throws IOException {
    end.countDown();
    server.close();
    if (Images.id(engine, image).isPresent()) {
      engine.client().removeImageCmd(image).withForce(true).exec();
    }
    engine.close();
  }

  @Test
  void is_pulled_and_the_user_told_so() throws Exception {
    List<String> steps = new ArrayList<>();

    ImagePuller.pullIfMissing(engine, image, (step, share) -> steps.add(step));

    assertTrue(Images.id(engine, image).isPresent());
    assertEquals("pulling " + image, steps.getFirst());
    // Asked only then, since it begins to pull, and a small image may be there before it stops.
    assertEquals(Optional.empty(), ImagePuller.whyCannotPull(engine, image));
  }

  @Test
  void is_given_up_with_the_reason_where_no_registry_has_it() {
    String unknown = image.replace("minos-test", "nothing");

    String lastErrorLine = lastErrorLine(unknown);

    assertTrue(lastErrorLine.startsWith("cannot pull image " + unknown + ": "), lastErrorLine);
    assertTrue(lastErrorLine.contains("unknown"), lastErrorLine);
  }

  @Test
  void is_given_up_within_seconds_where_the_registry_is_silent() {
    silent = true;

    assertEquals(
        "cannot pull image " + image + ": no registry responds within 5 s", lastErrorLine(image));
  }

  private String lastErrorLine(String name) {
    ClusterFailed failure =
        assertThrows(
            ClusterFailed.class, () -> ImagePuller.pullIfMissing(engine, name, StartProgress.NONE));
    return String.valueOf(failure.getMessage());
  }

  private void serve() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        Thread.ofVirtual().start(() -> answer(socket));
      } catch (IOException e) {
        return; // closed
      }
    }
  }

  /** One question and its answer; an engine asks by TLS first, which this does not speak. */
  private void answer(Socket socket) {
    try (socket) {
      InputStream in = new BufferedInputStream(socket.getInputStream());
      in.mark(1);
      if (in.read() == TLS) {
        return;
      }
      in.reset();
      if (silent) {
        end.await();
      }
      BufferedReader lines = new BufferedReader(new InputStreamReader(in, UTF_8));
      String[] question = lines.readLine().split(" ", -1);
      while (!lines.readLine().isEmpty()) {
        // headers, of no interest
      }
      socket.getOutputStream().write(answer(question[0], question[1]));
    } catch (IOException | InterruptedException e) {
      // The engine has given up.
    }
  }

  /** The part of the registry's protocol that a pull needs. */
  private byte[] answer(String method, String path) throws IOException {
    String name = path.substring(path.lastIndexOf('/') + 1);
    byte[] body = bytes("{\"errors\":[{\"code\":\"MANIFEST_UNKNOWN\",\"message\":\"unknown\"}]}");
    String status = "404 Not Found";
    String type = "application/json";
    if (path.equals("/v2/")) {
      status = "200 OK";
    } else if (path.contains("/minos-test/manifests/")) {
      status = "200 OK";
      type = MANIFEST;
      body = manifest();
    } else if (blobs.containsKey(name)) {
      status = "200 OK";
      body = blobs.get(name);
    }
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    answer.write(
        bytes(
            "HTTP/1.1 %s\r\nContent-Type: %s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n"
                .formatted(status, type, body.length)));
    if (!method.equals("HEAD")) {
      answer.write(body);
    }
    return answer.toByteArray();
  }

  private synchronized byte[] manifest() {
    byte[] layer = new byte[1024]; // the end of a tar archive, and nothing before it
    String diff = stored(layer);
    byte[] config =
        bytes(
            """
            {"architecture":"amd64","os":"linux","config":{},
             "rootfs":{"type":"layers","diff_ids":["%s"]}}\
            """
                .formatted(diff));
    return bytes(
        """
        {"schemaVersion":2,"mediaType":"%s",
         "config":{"mediaType":"application/vnd.docker.container.image.v1+json","size":%d,"digest":"%s"},
         "layers":[{"mediaType":"%s","size":%d,"digest":"%s"}]}\
        """
            .formatted(MANIFEST, config.length, stored(config), LAYER, layer.length, diff));
  }

  private String stored(byte[] blob) {
    try {
      String digest =
          "sha256:" + HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(blob));
      blobs.put(digest, blob);
      return digest;
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }
}
