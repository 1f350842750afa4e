import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;

/** The state machine of {@link RatisServer}. The snapshots that it writes itself are durable. */
final class RatisStateMachine extends BaseStateMachine {
  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
  private final Properties values = new Properties();
  private RaftStorage files;

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage files)
      throws IOException {
    super.initialize(server, group, files);
    this.files = files;
    storage.init(files);
    reinitialize();
  }

  @Override
  public synchronized void reinitialize() throws IOException {
    getLifeCycle().startAndTransition(this::loadSnapshot);
  }

  private void loadSnapshot() throws IOException {
    // A storage caches its latest snapshot. In old versions, only a new one sees an installed one.
    SimpleStateMachineStorage onDisk = new SimpleStateMachineStorage();
    onDisk.init(files);
    SingleFileSnapshotInfo snapshot = onDisk.getLatestSnapshot();
    if (snapshot == null) {
      return;
    }
    snapshot = storage.updateLatestSnapshot(snapshot);
    File file = snapshot.getFile().getPath().toFile();
    if (snapshot.getFile().getFileDigest() != null) {
      MD5FileUtil.verifySavedMD5(file, MD5FileUtil.computeMd5ForFile(file));
    }
    try (InputStream content = new FileInputStream(file)) {
      values.clear();
      values.load(content);
    }
    setLastAppliedTermIndex(snapshot.getTermIndex());
  }

  @Override
  public synchronized void pause() {
    if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING)) {
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return storage;
  }

  @Override
  public synchronized long takeSnapshot() throws IOException {
    TermIndex last = getLastAppliedTermIndex();
    File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
    if (file.exists()) {
      return last.getIndex();
    }
    File unfinished = new File(file.getParentFile(), "unfinished");
    try (FileOutputStream content = new FileOutputStream(unfinished)) {
      values.store(content, null);
      content.getFD().sync();
    }
    Files.move(unfinished.toPath(), file.toPath(), StandardCopyOption.ATOMIC_MOVE);
    FileInfo info = new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file));
    try (FileChannel folder = FileChannel.open(file.toPath().getParent())) {
      folder.force(true);
    }
    storage.updateLatestSnapshot(new SingleFileSnapshotInfo(info, last));
    return last.getIndex();
  }

  @Override
  public synchronized CompletableFuture<Message> query(Message request) {
    return reply(values.get(request.getContent().toStringUtf8().split("/")[1]));
  }

  @Override
  public synchronized CompletableFuture<Message> applyTransaction(TransactionContext context) {
    LogEntryProto entry = context.getLogEntry();
    String[] request = entry.getStateMachineLogEntry().getLogData().toStringUtf8().split("/");
    Object result = request[0].equals("log-read") ? values.get(request[1]) : change(request);
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    return reply(result);
  }

  private boolean change(String[] request) {
    boolean applies = request[0].equals("write") || request[2].equals(values.get(request[1]));
    if (applies) {
      values.put(request[1], request[request.length - 1]);
    }
    return applies;
  }

  synchronized String digest() {
    return MapDigest.of(values);
  }

  private static CompletableFuture<Message> reply(Object result) {
    return CompletableFuture.completedFuture(Message.valueOf(String.valueOf(result)));
  }
}
