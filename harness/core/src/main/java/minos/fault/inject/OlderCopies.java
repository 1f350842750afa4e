package minos.fault.inject;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minos.cluster.FaultNotInjected;
import minos.cluster.Node;
import minos.cluster.StoredFiles;
import minos.generate.Seed;

/**
 * The files of one kind as a node had them a moment ago, as in a backup, or on a disk that has
 * acknowledged writes and dropped them.
 */
record OlderCopies(Map<String, byte[]> files) {
  /**
   * @param files of a node that is down
   */
  static OlderCopies of(StoredFiles files, StoredFiles.Kind kind) throws FaultNotInjected {
    Map<String, byte[]> copies = new TreeMap<>();
    for (String name : files.list(kind)) {
      copies.put(name, files.read(name));
    }
    return new OlderCopies(copies);
  }

  /** Puts back one of the files that have changed since; empty if none has. */
  Optional<DamagedFile> revertOne(Node node, StoredFiles now, StoredFiles.Kind kind, Seed seed)
      throws FaultNotInjected {
    for (String name : seed.shuffle(now.list(kind))) {
      byte[] older = files.get(name);
      if (older != null && !Arrays.equals(older, now.read(name))) {
        return Optional.of(DamagedFile.replaced(node, now, name, older));
      }
    }
    return Optional.empty();
  }
}
