package minos.host.clock;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minos.local.ProcFolder;

/**
 * The vDSO of a local process. The kernel maps this library into each process, and programs in any
 * language read the time through it. A write changes only that process's copy.
 */
final class ProcessVdso implements AutoCloseable {
  private static final int ELF_MAGIC = 0x464c457f;
  private static final int ELF_X86_64 = 62;
  private static final int SECTION_BYTES = 64;
  private static final int SHT_DYNSYM = 11;
  private static final int SYMBOL_BYTES = 24;

  private final RandomAccessFile memory;
  private final Mapping vdso;

  /** The code goes into the unused end of the vDSO. */
  private final long codeAddress;

  /**
   * The latest reading goes into the top 8 bytes of the stack, which the kernel leaves unused; the
   * process cannot write to the vDSO.
   */
  private final long readingAddress;

  private record Mapping(long start, long end) {}

  /**
   * Opens the memory of a process.
   *
   * @throws IOException if the process has ended, or belongs to another user
   */
  ProcessVdso(long pid) throws IOException {
    Path folder = ProcFolder.PATH.resolve(Long.toString(pid));
    List<String> maps = Files.readAllLines(folder.resolve("maps"), StandardCharsets.ISO_8859_1);
    this.vdso = mapping(maps, "[vdso]");
    this.codeAddress = vdso.end() - ClockShiftCode.BYTES;
    this.readingAddress = mapping(maps, "[stack]").end() - Long.BYTES;
    this.memory = new RandomAccessFile(folder.resolve("mem").toFile(), "rw");
  }

  private static Mapping mapping(List<String> maps, String name) throws IOException {
    for (String line : maps) {
      if (line.endsWith(" " + name)) {
        String[] range = line.split("[- ]", 3);
        return new Mapping(Long.parseLong(range[0], 16), Long.parseLong(range[1], 16));
      }
    }
    throw new IOException("the process has no " + name);
  }

  boolean isPatched() throws IOException {
    return read(codeAddress + Long.BYTES, Long.BYTES).getLong() == ClockShiftCode.MARKER;
  }

  /** Makes the wall clock of the process run this much ahead. */
  void shift(long nanos) throws IOException {
    if (!isPatched()) {
      patch();
    }
    write(codeAddress, nanos);
  }

  /** Returns and clears the process's latest clock reading, in nanoseconds; 0 if there is none. */
  long consumeReading() throws IOException {
    if (!isPatched()) {
      return 0;
    }
    long nanos = read(readingAddress, Long.BYTES).getLong();
    write(readingAddress, 0);
    return nanos;
  }

  /** Verifies that there is room for the code, and that the kernel allows writing there. */
  void requirePatchable() throws IOException {
    byte[] zeros = new byte[ClockShiftCode.BYTES];
    ByteBuffer header = read(vdso.start(), SECTION_BYTES);
    if (header.getInt(0) != ELF_MAGIC || header.getShort(18) != ELF_X86_64) {
      throw new IOException("it is not an x86-64 program");
    }
    if (!Arrays.equals(readBytes(codeAddress, zeros.length), zeros)) {
      throw new IOException("the vDSO of this kernel has no room for more code");
    }
    write(codeAddress, zeros);
  }

  /**
   * Patches the vDSO of the running process; stopping it would interfere with pause faults. To be
   * safe, writes the code first, then installs each jump with one aligned 8-byte write.
   */
  private void patch() throws IOException {
    requirePatchable();
    Map<String, Long> symbols = symbols();
    ClockShiftCode code = new ClockShiftCode(codeAddress, readingAddress);
    write(codeAddress, code.bytes());
    for (Map.Entry<String, Long> replacement : code.functions().entrySet()) {
      Long function = symbols.get(replacement.getKey());
      if (function != null) {
        byte[] prologue = readBytes(function, Long.BYTES);
        write(function, ClockShiftCode.jump(prologue, function, replacement.getValue()));
      }
    }
  }

  /**
   * The addresses of the vDSO's functions, by name. The numeric literals are offsets of ELF fields.
   */
  private Map<String, Long> symbols() throws IOException {
    byte[] image = readBytes(vdso.start(), Math.toIntExact(vdso.end() - vdso.start()));
    ByteBuffer elf = ByteBuffer.wrap(image).order(ByteOrder.LITTLE_ENDIAN);
    String text = new String(image, StandardCharsets.ISO_8859_1);
    int sections = elf.getInt(40);
    Map<String, Long> symbols = new HashMap<>();
    for (int number = 0; number < elf.getShort(60); number++) {
      int section = sections + number * SECTION_BYTES;
      if (elf.getInt(section + 4) == SHT_DYNSYM) {
        int stringTable = elf.getInt(sections + elf.getInt(section + 40) * SECTION_BYTES + 24);
        int symbolTable = elf.getInt(section + 24);
        for (int symbol = symbolTable;
            symbol < symbolTable + elf.getInt(section + 32);
            symbol += SYMBOL_BYTES) {
          int nameOffset = stringTable + elf.getInt(symbol);
          symbols.put(
              text.substring(nameOffset, text.indexOf(0, nameOffset)),
              vdso.start() + elf.getLong(symbol + 8));
        }
      }
    }
    return symbols;
  }

  private ByteBuffer read(long address, int length) throws IOException {
    return ByteBuffer.wrap(readBytes(address, length)).order(ByteOrder.LITTLE_ENDIAN);
  }

  private byte[] readBytes(long address, int length) throws IOException {
    byte[] bytes = new byte[length];
    memory.seek(address);
    memory.readFully(bytes);
    return bytes;
  }

  void write(long address, long number) throws IOException {
    write(
        address,
        ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(number).array());
  }

  /**
   * Writes through the channel: the memory of an exited process accepts no bytes, and {@code
   * RandomAccessFile.write} would retry forever.
   */
  private void write(long address, byte[] bytes) throws IOException {
    if (memory.getChannel().write(ByteBuffer.wrap(bytes), address) < bytes.length) {
      throw new IOException("the process has ended");
    }
  }

  @Override
  public void close() throws IOException {
    memory.close();
  }
}
