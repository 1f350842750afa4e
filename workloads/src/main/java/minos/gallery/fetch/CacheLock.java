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
  /**
   * Makes other threads wait. A file lock is per process, and throws if a second thread takes it.
   */
  private static final ConcurrentMap<Path, ReentrantLock> THREAD_LOCKS = new ConcurrentHashMap<>();

  private CacheLock() {}

  /** Work on a locked folder. */
  interface FolderWork {
    void run() throws IOException, PackagesUnavailableException;
  }

  /**
   * Runs the work while holding the lock.
   *
   * @param folder may be missing or get deleted, since the lock file is outside it
   */
  static void withLock(Path folder, FolderWork work)
      throws IOException, PackagesUnavailableException {
    Path parent = Files.createDirectories(folder.getParent()).toRealPath();
    Path file = parent.resolve(folder.getFileName() + ".lock");
    ReentrantLock threadLock = THREAD_LOCKS.computeIfAbsent(file, key -> new ReentrantLock());
    threadLock.lock();
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      FileLock unused = channel.lock(); // released when the channel closes
      work.run();
    } finally {
      threadLock.unlock();
    }
  }
}
