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
  private static final int ELF_HEADER_BYTES = 64;
  private static final int SECTION_HEADER_BYTES = 64;
  private static final int SHT_DYNSYM = 11;
  private static final int SYMBOL_BYTES = 24;

  // Offsets of fields, named as in elf(5): in the ELF header, a section header and a symbol.
  private static final int E_MACHINE = 18;
  private static final int E_SHOFF = 40;
  private static final int E_SHNUM = 60;
  private static final int SH_TYPE = 4;
  private static final int SH_OFFSET = 24;
  private static final int SH_SIZE = 32;
  private static final int SH_LINK = 40;
  private static final int ST_NAME = 0;
  private static final int ST_VALUE = 8;

  private final RandomAccessFile memory;
  private final Mapping vdso;

  /** Where the {@link ClockShiftCode} goes: into the unused end of the vDSO. */
  private final long codeAddress;

  /**
   * Where the code stores the latest clock reading. The process cannot write to its vDSO, so this
   * is the top 8 bytes of the stack, which the kernel leaves unused.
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
        // The line begins with START-END, in hexadecimal.
        String[] range = line.split("[- ]", 3);
        return new Mapping(Long.parseLong(range[0], 16), Long.parseLong(range[1], 16));
      }
    }
    throw new IOException("the process has no " + name);
  }

  boolean isPatched() throws IOException {
    long markerAddress = codeAddress + Long.BYTES;
    return read(markerAddress, Long.BYTES).getLong() == ClockShiftCode.MARKER;
  }

  /** Makes the wall clock of the process run this much ahead. */
  void shift(long nanos) throws IOException {
    if (!isPatched()) {
      patch();
    }
    write(codeAddress, nanos); // The first 8 bytes of ClockShiftCode hold the clock offset.
  }

  /** Returns and clears the process's latest clock reading, in nanoseconds; 0 if there is none. */
  long consumeReading() throws IOException {
    if (!isPatched()) {
      return 0;
    }
    long nanos = read(readingAddress, Long.BYTES).getLong();
    // Clearing an empty place could erase a reading that has just arrived, and may be the only one.
    if (nanos != 0) {
      write(readingAddress, 0);
    }
    return nanos;
  }

  /** Verifies that there is room for the code, and that the kernel allows writing there. */
  void requirePatchable() throws IOException {
    byte[] zeros = new byte[ClockShiftCode.BYTES];
    ByteBuffer header = read(vdso.start(), ELF_HEADER_BYTES);
    if (header.getInt(0) != ELF_MAGIC || header.getShort(E_MACHINE) != ELF_X86_64) {
      throw new IOException("it is not an x86-64 program");
    }
    if (!Arrays.equals(readBytes(codeAddress, zeros.length), zeros)) {
      throw new IOException("the vDSO of this kernel has no room for more code");
    }
    write(codeAddress, zeros); // changes nothing, but throws if writing is not allowed
  }

  /**
   * Patches the vDSO while the process runs, because stopping it would interfere with pause faults.
   * So that the process never runs half a patch, writes the code first, then installs each jump
   * with one aligned 8-byte write.
   */
  private void patch() throws IOException {
    requirePatchable();
    Map<String, Long> symbols = symbols();
    ClockShiftCode code = new ClockShiftCode(codeAddress, readingAddress);
    write(codeAddress, code.bytes());
    for (Map.Entry<String, Long> replacement : code.replacementAddresses().entrySet()) {
      Long functionAddress = symbols.get(replacement.getKey());
      if (functionAddress != null) {
        byte[] prologue = readBytes(functionAddress, Long.BYTES);
        write(
            functionAddress,
            ClockShiftCode.withJumpToReplacement(
                prologue, functionAddress, replacement.getValue()));
      }
    }
  }

  /** The addresses of the vDSO's functions, by name. */
  private Map<String, Long> symbols() throws IOException {
    byte[] image = readBytes(vdso.start(), Math.toIntExact(vdso.end() - vdso.start()));
    ByteBuffer elf = ByteBuffer.wrap(image).order(ByteOrder.LITTLE_ENDIAN);
    String text = new String(image, StandardCharsets.ISO_8859_1);
    int sectionTable = elf.getInt(E_SHOFF);
    Map<String, Long> symbols = new HashMap<>();
    for (int sectionIndex = 0; sectionIndex < elf.getShort(E_SHNUM); sectionIndex++) {
      int section = sectionTable + sectionIndex * SECTION_HEADER_BYTES;
      if (elf.getInt(section + SH_TYPE) == SHT_DYNSYM) {
        int stringSection = sectionTable + elf.getInt(section + SH_LINK) * SECTION_HEADER_BYTES;
        int stringTable = elf.getInt(stringSection + SH_OFFSET);
        int symbolTable = elf.getInt(section + SH_OFFSET);
        int symbolTableEnd = symbolTable + elf.getInt(section + SH_SIZE);
        for (int symbol = symbolTable; symbol < symbolTableEnd; symbol += SYMBOL_BYTES) {
          int nameOffset = stringTable + elf.getInt(symbol + ST_NAME);
          String name = text.substring(nameOffset, text.indexOf('\0', nameOffset));
          symbols.put(name, vdso.start() + elf.getLong(symbol + ST_VALUE));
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
