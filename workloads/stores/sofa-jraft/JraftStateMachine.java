import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import java.io.File;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Properties;

/** The state machine of {@link JraftServer}. The file that it adds to a snapshot is durable. */
final class JraftStateMachine extends StateMachineAdapter {
  private static final String FILE = "values";

  private final Properties values = new Properties();

  synchronized String get(String key) {
    return values.getProperty(key);
  }

  synchronized String digest() {
    return MapDigest.of(values);
  }

  @Override
  public void onApply(Iterator entries) {
    for (; entries.hasNext(); entries.next()) {
      // A duplicate, since the leader may still send the same buffer to a follower.
      String request = StandardCharsets.UTF_8.decode(entries.getData().duplicate()).toString();
      boolean tookEffect = apply(request.split("/"));
      if (entries.done() instanceof JraftReply reply) {
        reply.complete(tookEffect);
      }
    }
  }

  private synchronized boolean apply(String[] request) {
    boolean applies = request[0].equals("write") || request[2].equals(values.get(request[1]));
    if (applies) {
      values.put(request[1], request[request.length - 1]);
    }
    return applies;
  }

  /** Runs in the thread that applies entries, so the map does not change meanwhile. */
  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    try (FileOutputStream content = new FileOutputStream(new File(writer.getPath(), FILE));
        FileChannel folder = FileChannel.open(Path.of(writer.getPath()))) {
      values.store(content, null);
      content.getFD().sync();
      folder.force(true);
    } catch (IOException e) {
      done.run(new Status(RaftError.EIO, "cannot save the map: %s", e));
      return;
    }
    System.out.println("saved snapshot " + writer.getPath());
    done.run(writer.addFile(FILE) ? Status.OK() : new Status(RaftError.EIO, "cannot add the map"));
  }

  @Override
  public synchronized boolean onSnapshotLoad(SnapshotReader reader) {
    try (InputStream content = new FileInputStream(new File(reader.getPath(), FILE))) {
      values.clear();
      values.load(content);
      return true;
    } catch (IOException e) {
      e.printStackTrace();
      return false;
    }
  }

  /** After an error, a node does nothing until it is restarted. */
  @Override
  public void onError(RaftException error) {
    error.printStackTrace();
    System.err.println("fatal error: " + error.getStatus());
    Runtime.getRuntime().halt(1);
  }
}
