package minos.gallery.fetch;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;

/** Locks a folder of the cache against other threads and other processes. */
final class CacheLock {
  /** A file lock belongs to the whole process: a second thread would fail instead of waiting. */
  private static final ConcurrentMap<Path, ReentrantLock> THREAD_LOCKS = new ConcurrentHashMap<>();

  private CacheLock() {}

  /** Work on a locked folder. */
  interface FolderWork {
    void run() throws IOException, PackagesUnavailableException;
  }

  /**
   * Waits for the lock, and holds it during the work.
   *
   * @param folder need not exist, and may be deleted by the work; the lock file is beside it
   */
  static void withLock(Path folder, FolderWork work)
      throws IOException, PackagesUnavailableException {
    Path parent = Files.createDirectories(folder.getParent()).toRealPath();
    Path file = parent.resolve(folder.getFileName() + ".lock");
    ReentrantLock threadLock = THREAD_LOCKS.computeIfAbsent(file, key -> new ReentrantLock());
    threadLock.lock();
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      FileLock unused = channel.lock();
      work.run();
    } finally {
      threadLock.unlock();
    }
  }
}
