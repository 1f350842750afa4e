package minos.host.syscall;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minos.host.syscall.SystemCall.Effect;
import minos.host.unsynced.UnsyncedData;
import minos.local.Folders;
import minos.sighting.MarkScanner;
import minos.sighting.MarkSighting.Kind;
import minos.sighting.MarkedFiles;

/**
 * Follows marks through the system calls that a {@link Supervisor} lets proceed, and is guarded by
 * its lock. A sync counts from its start, so a value never looks less durable than it was.
 */
final class CallSightings {
  private static final int PIECE_BYTES = 1 << 16;

  /** The server waits while Minos reads, so larger files and writes are not followed. */
  private static final long READ_BYTES_MAX = 256L << 20;

  private static final int KEPT_CALLS = 200;
  private static final int SHOWN_CALLS = 6;

  private final Path folder;
  private final Predicate<Path> isDiagnosticLog;
  private final MarkedFiles files;
  private final Deque<FileCall> recentCalls = new ArrayDeque<>();
  private boolean hasUnseenChanges;

  /** That of the file of the latest call; most calls go to the same one. */
  private String latestName = "";

  CallSightings(Path folder, Predicate<Path> isDiagnosticLog, MarkedFiles files) {
    this.folder = folder;
    this.isDiagnosticLog = isDiagnosticLog;
    this.files = files;
  }

  void record(CallListener.Call call, FileCall fileCall) {
    if (fileCall.effect() == Effect.ASYNCHRONOUS) {
      markUnwatched();
    }
    boolean isSameFile =
        !recentCalls.isEmpty() && recentCalls.getLast().file().equals(fileCall.file());
    if (!files.isRecording() || (!isSameFile && isDiagnosticLog.test(fileCall.file()))) {
      return;
    }
    if (!isSameFile) {
      latestName = nameOf(fileCall.file());
    }
    if (recentCalls.size() == KEPT_CALLS) {
      recentCalls.removeFirst();
    }
    recentCalls.add(fileCall);
    try {
      follow(call, fileCall, latestName);
    } catch (IOException e) {
      if (call.isWaiting()) {
        markUnwatched();
      }
    }
  }

  private void follow(CallListener.Call call, FileCall fileCall, String name) throws IOException {
    switch (fileCall.effect()) {
      case WRITE -> write(call, name);
      case SYNCHRONOUS_WRITE -> {
        write(call, name);
        files.sync(name);
      }
      case FSYNC -> {
        if (files.hasMarks(name) || !Files.isDirectory(fileCall.secondPath())) {
          files.sync(name);
        }
      }
      case SYNC_RANGE, SYNC_ALL -> {
        (fileCall.effect() == Effect.SYNC_ALL ? files.names() : List.of(name)).forEach(files::sync);
        files.syncUnknownData();
      }
      case OPEN -> {
        if (fileCall.hasOpenFlag(FileCall.O_TRUNC) && files.hasMarks(name)) {
          files.reread(Kind.TRUNCATED, Map.of(name, new BitSet()));
        }
      }
      case TRUNCATE -> {
        if (files.hasMarks(name) && fileCall.sizeOrFlags() < Files.size(fileCall.secondPath())) {
          files.reread(
              Kind.TRUNCATED, Map.of(name, marksIn(fileCall.secondPath(), fileCall.sizeOrFlags())));
        }
      }
      case RENAME -> files.rename(name, nameOf(fileCall.secondPath()));
      case LINK -> files.link(name, nameOf(fileCall.secondPath()));
      case UNLINK -> files.remove(name);
      case ALLOCATE, MAP, DUPLICATE, MKDIR, SYMLINK, ASYNCHRONOUS, CONNECT, EXIT -> {}
    }
  }

  private void write(CallListener.Call call, String name) throws IOException {
    long[] addressesAndLengths = call.writtenBuffers();
    for (int at = 0; at < addressesAndLengths.length; at += 2) {
      long length = requireReadable(addressesAndLengths[at + 1]);
      for (long done = 0; done < length; done += PIECE_BYTES) {
        files.write(
            name,
            call.readAt(
                addressesAndLengths[at] + done, (int) Math.min(PIECE_BYTES, length - done)));
      }
    }
  }

  boolean hasSeenUnsyncedWrite() {
    return files.hasSeenUnsyncedWrite();
  }

  /** A sync outside the data folder may hold values, too. */
  void recordOtherSync() {
    files.syncUnknownData();
  }

  void markUnwatched() {
    files.markUnwatched();
  }

  /** Notes that a fault is about to damage or wipe the files. */
  void expectUnseenChanges() {
    hasUnseenChanges = true;
  }

  void beforeStart() {
    if (hasUnseenChanges) {
      reread(Kind.OUT_OF_SIGHT, files.names());
    }
    hasUnseenChanges = false;
    files.noteStart();
  }

  /** Reads what a power loss has left of the files that it changed. */
  void afterPowerLoss(UnsyncedData.Loss loss) {
    List<String> changed =
        Stream.concat(loss.files().stream(), loss.names().stream()).distinct().toList();
    if (changed.isEmpty() || !files.isRecording()) {
      return;
    }
    Stream<String> inChangedFolders =
        files.names().stream()
            .filter(name -> changed.stream().anyMatch(it -> name.startsWith(it + "/")));
    reread(Kind.LOST_POWER, Stream.concat(changed.stream(), inChangedFolders).toList());
    files.setLastCalls(describeLastCalls(changed));
  }

  private String describeLastCalls(List<String> changed) {
    Set<Path> paths =
        changed.stream().map(folder::resolve).collect(Collectors.toCollection(HashSet::new));
    List<String> calls = new ArrayList<>();
    for (FileCall call : recentCalls.reversed()) {
      boolean isRename = call.effect() == Effect.RENAME;
      if (isRename && paths.contains(call.secondPath())) {
        paths.add(call.file());
      }
      boolean syncsFolder =
          call.isSync() && paths.stream().anyMatch(it -> call.file().equals(it.getParent()));
      String verb =
          call.effect() == Effect.OPEN && !call.hasOpenFlag(FileCall.O_TRUNC)
              ? "open"
              : call.kindName();
      String text =
          verb + " " + nameOf(call.file()) + (isRename ? " to " + nameOf(call.secondPath()) : "");
      boolean isRepeat = !calls.isEmpty() && calls.getLast().equals(text);
      if ((paths.contains(call.file()) || syncsFolder)
          && !verb.isEmpty()
          && !isRepeat
          && calls.size() < SHOWN_CALLS) {
        calls.add(text);
      }
    }
    return String.join(", ", calls.reversed());
  }

  private void reread(Kind change, List<String> names) {
    Map<String, BitSet> marksByFile = new TreeMap<>();
    try {
      for (String name : names) {
        marksByFile.put(name, new BitSet());
        Path path = folder.resolve(name);
        for (Path file : Files.exists(path) ? Folders.files(path) : List.<Path>of()) {
          marksByFile.put(nameOf(file), marksIn(file, Files.size(file)));
        }
      }
      files.reread(change, marksByFile);
    } catch (IOException e) {
      markUnwatched();
    }
  }

  private static BitSet marksIn(Path file, long bytes) throws IOException {
    BitSet marks = new BitSet();
    MarkScanner scanner = new MarkScanner();
    byte[] zeros = new byte[PIECE_BYTES];
    byte[] piece = new byte[PIECE_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (long left = requireReadable(bytes); left > 0; left -= PIECE_BYTES) {
        int length = in.readNBytes(piece, 0, (int) Math.min(PIECE_BYTES, left));
        if (!Arrays.equals(piece, zeros)) { // preallocated logs are mostly zeros
          scanner.add(Arrays.copyOf(piece, length), marks::set);
        }
      }
    }
    return marks;
  }

  private static long requireReadable(long bytes) throws IOException {
    if (bytes > READ_BYTES_MAX) {
      throw new IOException("too large to follow");
    }
    return bytes;
  }

  private String nameOf(Path file) {
    return file.equals(folder) ? "." : folder.relativize(file).toString();
  }
}
