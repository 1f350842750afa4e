import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.util.Environment;

/**
 * JraftServer ADDRESS HTTP-PORT PORT FOLDER ADDRESS:PORT,...: a server that performs /read/KEY,
 * /write/KEY/VALUE, /cas/KEY/OLD/NEW, /leads and /state, without retries.
 */
public final class JraftServer {
  private final JraftStateMachine map = new JraftStateMachine();
  private final Node node;

  private JraftServer(String self, String folder, String members) {
    NodeOptions options = new NodeOptions();
    options.setFsm(map);
    options.setInitialConf(JRaftUtils.getConfiguration(members));
    options.setLogUri(folder + "/log");
    options.setRaftMetaUri(folder + "/meta");
    options.setSnapshotUri(folder + "/snapshot");
    options.setSnapshotIntervalSecs(3);
    node = new RaftGroupService("minos", JRaftUtils.getPeerId(self), options).start();
  }

  public static void main(String[] args) {
    try {
      unpackRocksDb(Path.of(args[3]));
      JraftServer server = new JraftServer(args[0] + ":" + args[2], args[3], args[4]);
      StoreHttpServer.start(args[0], args[1], server::perform);
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1); // its threads would keep the process alive
    }
  }

  /** Otherwise RocksDB unpacks its library into /tmp at each start, and a kill leaves it there. */
  private static void unpackRocksDb(Path folder) throws IOException {
    String name = Environment.getJniLibraryFileName("rocksdb");
    if (!Files.exists(folder.resolve(name))) {
      try (InputStream library = ClassLoader.getSystemResourceAsStream(name)) {
        Files.copy(library, folder.resolve(name));
      }
    }
  }

  private Object perform(String[] request) throws Exception {
    return switch (request[0]) {
      case "leads" -> node.isLeader();
      case "state" -> map.digest();
      case "read" -> read(request[1]);
      case "write", "cas" -> node.isLeader() && change(request);
      default -> throw new IllegalArgumentException("unknown request " + request[0]);
    };
  }

  private String read(String key) throws Exception {
    JraftReply caughtUp = new JraftReply();
    node.readIndex(
        new byte[0],
        new ReadIndexClosure() {
          @Override
          public void run(Status status, long index, byte[] context) {
            caughtUp.run(status);
          }
        });
    caughtUp.await();
    return map.get(key);
  }

  private boolean change(String[] request) throws Exception {
    JraftReply reply = new JraftReply();
    byte[] entry = String.join("/", request).getBytes(StandardCharsets.UTF_8);
    node.apply(new Task(ByteBuffer.wrap(entry), reply));
    return reply.await();
  }
}
