package minos.host.syscall;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import minos.host.syscall.SystemCall.Effect;

/** What one program has done under a {@link ProgramRecorder}, with its threads and forks. */
public final class RecordedProgram {
  /** The limit for a program's output, and for each file whose text is kept. */
  public static final int TEXT_BYTES_MAX = 1 << 17;

  /** Files that are no settings, and of which a starting program reads thousands. */
  private static final Pattern CODE_OR_KERNEL_FILE =
      Pattern.compile("/(proc|sys|dev)/.*|.*\\.(so[.\\d]*|pyc?|[cm]?js|rb|class|jar|beam)");

  private final Launch launch;
  private final Optional<RecordedProgram> parent;
  private final Optional<RecordedProgram> replaced;
  private final Set<FileUse> uses = new LinkedHashSet<>();
  private final Map<Path, String> textsRead = new LinkedHashMap<>();
  private final Set<Integer> connectedPorts = new LinkedHashSet<>();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final List<RecordedProgram> children = new CopyOnWriteArrayList<>();
  private boolean hasSucceeded;

  /**
   * How a program was started. It may change all of this later.
   *
   * @param environment assignments such as {@code PORT=8001}
   * @param hasInput whether its standard input is a pipe or a file
   */
  public record Launch(
      List<String> commandLine, List<String> environment, Path folder, boolean hasInput) {
    /** Reads what a process shows now. */
    public static Launch of(long pid) throws IOException {
      Path process = Path.of("/proc/" + pid);
      return new Launch(
          words(process.resolve("cmdline")),
          words(process.resolve("environ")),
          Files.readSymbolicLink(process.resolve("cwd")),
          !process.resolve("fd/0").toFile().getCanonicalPath().startsWith("/dev/"));
    }

    private static List<String> words(Path file) throws IOException {
      return List.of(new String(Files.readAllBytes(file), UTF_8).split("\0"));
    }
  }

  public enum UseKind {
    WRITTEN,
    SYNCED,
    /** The file was the target of a rename. */
    REPLACED
  }

  public record FileUse(UseKind kind, Path file) {}

  RecordedProgram(
      CallListener.Call firstCall,
      Optional<RecordedProgram> parent,
      Optional<RecordedProgram> replaced)
      throws IOException {
    this.launch = Launch.of(firstCall.threadId);
    this.parent = parent;
    this.replaced = replaced;
    parent.ifPresent(it -> it.children.add(this));
  }

  synchronized void record(CallListener.Call call) throws IOException {
    Effect effect = call.syscall.effect;
    if (effect == Effect.CONNECT) {
      ConnectRedirect.destinationOf(call).ifPresent(it -> connectedPorts.add(it.getPort()));
    } else if (effect == Effect.EXIT) {
      hasSucceeded = (int) call.argument(0) == 0;
    } else if (effect == Effect.WRITE) {
      recordOutput(call);
    } else {
      Optional<FileCall> fileCall =
          FileCall.decode(call, /* folder= */ Path.of("/"), /* isInContainer= */ false);
      if (fileCall.isPresent()) {
        recordFileCall(fileCall.get());
      }
    }
  }

  private void recordOutput(CallListener.Call call) throws IOException {
    long[] buffers = call.writtenBuffers();
    for (int i = 0; i < buffers.length && output.size() < TEXT_BYTES_MAX; i += 2) {
      output.writeBytes(call.readAt(buffers[i], Math.clamp(buffers[i + 1], 0, TEXT_BYTES_MAX)));
    }
  }

  private void recordFileCall(FileCall call) throws IOException {
    if (call.isSync()) {
      uses.add(new FileUse(UseKind.SYNCED, call.file()));
    } else if (call.effect() == Effect.RENAME) {
      uses.add(new FileUse(UseKind.REPLACED, call.secondPath()));
    } else if (call.opensForWriting()) {
      uses.add(new FileUse(UseKind.WRITTEN, call.file()));
    } else if (!textsRead.containsKey(call.file()) && mayBeSettings(call.file())) {
      String text = new String(Files.readAllBytes(call.file()), UTF_8);
      if (!text.contains("\0")) {
        textsRead.put(call.file(), text);
      }
    }
  }

  private boolean mayBeSettings(Path path) {
    File file = path.toFile();
    return !CODE_OR_KERNEL_FILE.matcher(path.toString()).matches()
        && file.isFile()
        && file.length() < TEXT_BYTES_MAX
        && !uses.contains(new FileUse(UseKind.WRITTEN, path))
        && !uses.contains(new FileUse(UseKind.REPLACED, path));
  }

  public Launch launch() {
    return launch;
  }

  /** This program, and those that its process ran before it, the latest first. */
  public List<RecordedProgram> execChain() {
    return Stream.concat(Stream.of(this), replaced.stream().flatMap(it -> it.execChain().stream()))
        .toList();
  }

  /** Whether this is the other program, or was started by it, perhaps through further programs. */
  public boolean descendsFrom(RecordedProgram other) {
    return equals(other) || parent.filter(it -> it.descendsFrom(other)).isPresent();
  }

  /** Whether it, or a program that it has started, has opened a file in a folder for writing. */
  public boolean hasWrittenIn(Path folder) {
    return uses().stream().anyMatch(it -> it.file().startsWith(folder))
        || children.stream().anyMatch(it -> it.hasWrittenIn(folder));
  }

  /** The distinct uses, oldest first. */
  public synchronized List<FileUse> uses() {
    return List.copyOf(uses);
  }

  /** Forgets the syncs and renames recorded so far, such as during startup. */
  public synchronized void keepOnlyOpens() {
    uses.removeIf(use -> use.kind() != UseKind.WRITTEN);
  }

  /** The small text files that it has read, as they were then; many servers rewrite their own. */
  public synchronized Map<Path, String> textsRead() {
    return new LinkedHashMap<>(textsRead);
  }

  /** The ports to which it has tried to connect. */
  public synchronized List<Integer> connectedPorts() {
    return List.copyOf(connectedPorts);
  }

  public synchronized String output() {
    return output.toString(UTF_8);
  }

  /** Whether it has exited with the code 0. */
  public synchronized boolean hasSucceeded() {
    return hasSucceeded;
  }
}
