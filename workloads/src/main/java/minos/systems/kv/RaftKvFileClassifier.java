package minos.systems.kv;

import java.util.function.Predicate;
import minos.cluster.StoredFiles;

/** Recognizes log files and snapshots of the reference store by their names. */
public final class RaftKvFileClassifier {
  private RaftKvFileClassifier() {}

  public static Predicate<String> of(StoredFiles.Kind kind) {
    return switch (kind) {
      case LOG -> name -> name.startsWith("log-");
      case SNAPSHOT -> name -> name.equals("raft.snapshot");
    };
  }
}
