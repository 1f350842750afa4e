package minos.host.syscall;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A seccomp filter that hands some system calls to Minos's {@link Supervisor}, and allows all
 * others.
 *
 * @param watchesAllWrites whether to watch writes to all descriptors, not only to those of data
 *     files, which get high numbers ({@link HighDescriptors})
 * @param watchesAllOpens whether to watch read-only opens, too
 */
record CallFilter(
    Predicate<SystemCall> isWatched, boolean watchesAllWrites, boolean watchesAllOpens) {
  private static final int AUDIT_ARCH_X86_64 = 0xC000003E;
  private static final int AUDIT_ARCH_AARCH64 = 0xC00000B7;
  private static final int INSTRUCTION_BYTES = 8;

  // The opcodes of BPF.
  private static final int LOAD = 0x20;
  private static final int IF_EQUAL = 0x15;
  private static final int IF_AT_LEAST = 0x35;
  private static final int IF_ANY_BIT = 0x45;
  private static final int RETURN = 0x06;

  // The results of the filter.
  private static final int SECCOMP_RET_ALLOW = 0x7fff0000;
  private static final int SECCOMP_RET_USER_NOTIF = 0x7fc00000;
  private static final Instruction ALLOW = new Instruction(RETURN, 0, 0, SECCOMP_RET_ALLOW);
  private static final Instruction NOTIFY = new Instruction(RETURN, 0, 0, SECCOMP_RET_USER_NOTIF);

  /** Offsets in struct seccomp_data. */
  private static final int CALL_NUMBER_OFFSET = 0;

  private static final int ARCHITECTURE_OFFSET = 4;
  private static final int ARGUMENTS_OFFSET = 16;

  private static final Set<SystemCall> FILE_OR_SOCKET_WRITES =
      Set.of(SystemCall.WRITE, SystemCall.WRITEV, SystemCall.SENDFILE, SystemCall.SPLICE);

  private static final int MAP_SHARED = 1;
  private static final int F_DUPFD = 0;
  private static final int F_DUPFD_CLOEXEC = 1030;

  private record Instruction(int code, int skipIfTrue, int skipIfFalse, int operand) {}

  private record Comparison(int code, int operand) {}

  /** The program, in classic BPF. */
  byte[] program() {
    List<Instruction> code = new ArrayList<>();
    code.add(load(ARCHITECTURE_OFFSET));
    int architecture = SystemCall.IS_X86 ? AUDIT_ARCH_X86_64 : AUDIT_ARCH_AARCH64;
    code.add(new Instruction(IF_EQUAL, /* skipIfTrue= */ 1, /* skipIfFalse= */ 0, architecture));
    code.add(ALLOW); // the calls of any other architecture
    code.add(load(CALL_NUMBER_OFFSET));
    for (SystemCall call : SystemCall.values()) {
      boolean existsOnArchitecture = call.number >= 0;
      if (existsOnArchitecture && isWatched.test(call)) {
        List<Instruction> decision = decision(call);
        code.add(skipUnless(equal(call.number), decision.size()));
        code.addAll(decision);
      }
    }
    code.add(ALLOW);
    ByteBuffer bytes =
        ByteBuffer.allocate(INSTRUCTION_BYTES * code.size()).order(ByteOrder.nativeOrder());
    for (Instruction instruction : code) {
      bytes
          .putShort((short) instruction.code())
          .put((byte) instruction.skipIfTrue())
          .put((byte) instruction.skipIfFalse())
          .putInt(instruction.operand());
    }
    return bytes.array();
  }

  /** The instructions that return ALLOW or NOTIFY for a watched call, by its arguments. */
  private List<Instruction> decision(SystemCall call) {
    if (!watchesAllOpens && (call == SystemCall.OPEN || call == SystemCall.OPENAT)) {
      // A starting server opens thousands of files only to read them.
      int flagsArgument = call == SystemCall.OPEN ? 1 : 2;
      return notifyIfAny(
          flagsArgument, new Comparison(IF_ANY_BIT, FileCall.O_ACCMODE | FileCall.O_CREAT));
    }
    if (!watchesAllWrites && FILE_OR_SOCKET_WRITES.contains(call)) {
      // Besides the high descriptors, watch 0 to 2, because a shell redirects files onto them.
      return notifyIfAny(
          call.targetArgument,
          new Comparison(IF_AT_LEAST, HighDescriptors.FIRST),
          equal(0),
          equal(1),
          equal(2));
    }
    if (call == SystemCall.MMAP) {
      int flagsArgument = 3;
      return notifyIfAny(flagsArgument, new Comparison(IF_ANY_BIT, MAP_SHARED));
    }
    if (call == SystemCall.FCNTL) {
      int commandArgument = 1;
      return notifyIfAny(commandArgument, equal(F_DUPFD), equal(F_DUPFD_CLOEXEC));
    }
    return List.of(NOTIFY);
  }

  private static List<Instruction> notifyIfAny(int argumentIndex, Comparison... comparisons) {
    List<Instruction> code =
        new ArrayList<>(List.of(load(ARGUMENTS_OFFSET + Long.BYTES * argumentIndex)));
    for (Comparison comparison : comparisons) {
      code.add(skipUnless(comparison, /* instructionCount= */ 1));
      code.add(NOTIFY);
    }
    code.add(ALLOW);
    return code;
  }

  private static Instruction skipUnless(Comparison condition, int instructionCount) {
    return new Instruction(
        condition.code(), /* skipIfTrue= */ 0, instructionCount, condition.operand());
  }

  private static Comparison equal(int operand) {
    return new Comparison(IF_EQUAL, operand);
  }

  private static Instruction load(int offset) {
    return new Instruction(LOAD, 0, 0, offset);
  }
}
