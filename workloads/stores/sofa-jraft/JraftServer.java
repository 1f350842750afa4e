import com.alipay.sofa.jraft.JRaftUtils;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.closure.ReadIndexClosure;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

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
      JraftServer server = new JraftServer(args[0] + ":" + args[2], args[3], args[4]);
      StoreHttpServer.start(args[0], args[1], server::perform);
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1); // its threads would keep the process alive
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
