package minos.host.clock;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Machine code for x86-64 that replaces the three vDSO functions that read the wall clock. The code
 * gets the time from the kernel, adds an offset, and returns the result. It also stores the result
 * in memory, as proof that it was called.
 */
final class ClockShiftCode {
  /** The space reserved for the clock offset, the marker and the code, in this order. */
  static final int BYTES = 256;

  /**
   * The bytes of "minosclk". They identify a process that already has the code, such as a forked
   * child.
   */
  static final long MARKER = 0x6b6c63736f6e696dL;

  private static final byte JMP_OPCODE = (byte) 0xe9;
  private static final int JMP_BYTES = 5;

  private final ByteBuffer code = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
  private final Map<String, Long> replacementAddresses = new LinkedHashMap<>();
  private final long startAddress;
  private final long shiftedTimeRoutineAddress;

  /**
   * Assembles the code.
   *
   * @param startAddress the address at which the code will be placed
   * @param readingAddress the address of 8 writable bytes, where the code stores its latest result
   *     in nanoseconds
   */
  ClockShiftCode(long startAddress, long readingAddress) {
    this.startAddress = startAddress;
    code.putLong(0).putLong(MARKER); // the offset is 0 at first
    this.shiftedTimeRoutineAddress = currentAddress();
    emitShiftedTime(readingAddress);
    emitClockGettime();
    emitGettimeofday();
    emitTime();
  }

  byte[] bytes() {
    return code.array();
  }

  /** The address of each replacement, by function name. */
  Map<String, Long> replacementAddresses() {
    return replacementAddresses;
  }

  /** The first 8 bytes of a function, changed so that they jump to its replacement. */
  static byte[] withJumpToReplacement(byte[] originalBytes, long function, long replacement) {
    return ByteBuffer.wrap(originalBytes.clone())
        .order(ByteOrder.LITTLE_ENDIAN)
        .put(JMP_OPCODE)
        .putInt(Math.toIntExact(replacement - (function + JMP_BYTES)))
        .array();
  }

  /** Emits a routine that returns seconds in rax and nanoseconds in rdx. It preserves r8. */
  private void emitShiftedTime(long readingAddress) {
    emit("488d7424f0"); // lea rsi, [rsp-16]
    emit("31ff"); // xor edi, edi: CLOCK_REALTIME
    emit("b8e4000000 0f05"); // system call clock_gettime
    emit("48690600ca9a3b"); // imul rax, [rsi], 10^9
    emit("48034608"); // add rax, [rsi+8]
    emit("48b9").putLong(startAddress); // mov rcx, address of the offset
    emit("480301"); // add rax, [rcx]
    emit("48a3").putLong(readingAddress); // mov [readingAddress], rax
    emit("31d2 b900ca9a3b 48f7f1"); // divide by 10^9
    emit("c3"); // ret
  }

  private void emitClockGettime() {
    replacementAddresses.put("__vdso_clock_gettime", currentAddress());
    emit("85ff 740d"); // if the clock is CLOCK_REALTIME,
    emit("83ff05 7408"); // or CLOCK_REALTIME_COARSE, skip the next line
    emit("b8e4000000 0f05 c3"); // other clocks: make the clock_gettime system call and return
    emit("4989f0"); // mov r8, rsi
    emitCallToShiftedTime();
    emit("498900 49895008"); // mov [r8], rax; mov [r8+8], rdx
    emit("31c0 c3"); // return 0
  }

  private void emitGettimeofday() {
    replacementAddresses.put("__vdso_gettimeofday", currentAddress());
    emit("4989f8"); // mov r8, rdi
    emit("b860000000 0f05"); // system call gettimeofday, for the time zone
    emit("4d85c0 7501 c3"); // return if r8 is null
    emitCallToShiftedTime();
    emit("498900"); // mov [r8], rax
    emit("89d0 31d2 b9e8030000 f7f1"); // divide edx by 1000
    emit("49894008"); // mov [r8+8], rax
    emit("31c0 c3"); // return 0
  }

  private void emitTime() {
    replacementAddresses.put("__vdso_time", currentAddress());
    emit("4989f8"); // mov r8, rdi
    emitCallToShiftedTime();
    emit("4d85c0 7403 498900"); // mov [r8], rax, unless r8 is null
    emit("c3"); // ret
  }

  private void emitCallToShiftedTime() {
    emit("e8"); // call, relative to the next instruction
    long nextInstruction = currentAddress() + Integer.BYTES;
    code.putInt(Math.toIntExact(shiftedTimeRoutineAddress - nextInstruction));
  }

  private long currentAddress() {
    return startAddress + code.position();
  }

  private ByteBuffer emit(String hex) {
    return code.put(HexFormat.of().parseHex(hex.replace(" ", "")));
  }
}
