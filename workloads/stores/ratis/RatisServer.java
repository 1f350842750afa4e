import java.io.File;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * RatisServer ID ADDRESS HTTP-PORT PORT FOLDER ID=ADDRESS:PORT,...: a server that performs
 * /read/KEY, /log-read/KEY, /write/KEY/VALUE, /cas/KEY/OLD/NEW, /leads and /state, without retries.
 */
public final class RatisServer {
  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));

  public static void main(String[] args) {
    try {
      start(args);
    } catch (Throwable e) {
      e.printStackTrace();
      Runtime.getRuntime().halt(1); // its threads would keep the process alive
    }
  }

  private static void start(String[] args) throws Exception {
    RaftProperties settings = settings();
    GrpcConfigKeys.Server.setHost(settings, args[1]);
    GrpcConfigKeys.Server.setPort(settings, Integer.parseInt(args[3]));
    RaftServerConfigKeys.setStorageDir(settings, List.of(new File(args[4])));
    List<RaftPeer> peers =
        Stream.of(args[5].split(","))
            .map(member -> member.split("="))
            .map(parts -> RaftPeer.newBuilder().setId(parts[0]).setAddress(parts[1]).build())
            .toList();
    RatisStateMachine map = new RatisStateMachine();
    RaftServer.Builder builder =
        RaftServer.newBuilder()
            .setServerId(RaftPeerId.valueOf(args[0]))
            .setGroup(RaftGroup.valueOf(GROUP, peers))
            .setProperties(settings)
            .setStateMachine(map);
    RaftServer server = recovering(builder).build();
    server.start();
    StoreHttpServer.start(
        args[1],
        args[2],
        request -> request[0].equals("state") ? map.digest() : perform(server, request));
  }

  private static RaftServer.Builder recovering(RaftServer.Builder builder) throws Exception {
    try {
      RaftServer.Builder.class
          .getMethod("setOption", RaftStorage.StartupOption.class)
          .invoke(builder, RaftStorage.StartupOption.RECOVER);
    } catch (NoSuchMethodException e) {
      // Ratis 2 has no such option, and always recovers.
    }
    return builder;
  }

  private static RaftProperties settings() {
    RaftProperties settings = new RaftProperties();
    RaftServerConfigKeys.Read.setOption(settings, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
    RaftServerConfigKeys.Rpc.setTimeoutMin(settings, TimeDuration.ONE_SECOND);
    RaftServerConfigKeys.Rpc.setTimeoutMax(settings, TimeDuration.ONE_SECOND.multiply(2));
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(settings, true);
    RaftServerConfigKeys.Snapshot.setAutoTriggerThreshold(settings, 200);
    RaftServerConfigKeys.Log.setPurgeUptoSnapshotIndex(settings, true);
    RaftServerConfigKeys.Log.setPurgeGap(settings, 100);
    RaftServerConfigKeys.Log.setSegmentSizeMax(settings, SizeInBytes.valueOf("8KB"));
    return settings;
  }

  private static Object perform(RaftServer server, String[] request) throws Exception {
    boolean leads = server.getDivision(GROUP).getInfo().isLeader();
    boolean reads = request[0].equals("read");
    if (request[0].equals("leads") || (!reads && !leads)) {
      return leads;
    }
    RaftClientRequest call =
        RaftClientRequest.newBuilder()
            .setClientId(ClientId.randomId())
            .setServerId(server.getId())
            .setGroupId(GROUP)
            .setMessage(Message.valueOf(String.join("/", request)))
            .setType(
                reads ? RaftClientRequest.readRequestType() : RaftClientRequest.writeRequestType())
            .build();
    RaftClientReply reply = server.submitClientRequestAsync(call).get(3, TimeUnit.SECONDS);
    if (!reply.isSuccess()) {
      throw reply.getException();
    }
    return reply.getMessage().getContent().toStringUtf8();
  }
}
