package minos.invariant;

import static org.objectweb.asm.Opcodes.ACC_FINAL;
import static org.objectweb.asm.Opcodes.ACC_PUBLIC;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.GETFIELD;
import static org.objectweb.asm.Opcodes.ILOAD;
import static org.objectweb.asm.Opcodes.INVOKEINTERFACE;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.IRETURN;
import static org.objectweb.asm.Opcodes.PUTFIELD;
import static org.objectweb.asm.Opcodes.RETURN;
import static org.objectweb.asm.Opcodes.V25;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import minos.raft.RaftRules;
import minos.raft.flaw.Flaw;
import minos.raft.flaw.Flaws;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Counts how often a flaw (a planted bug) makes a different decision than the Raft paper
 * prescribes. Each decision is a rule: a method of {@link RaftRules}. While the count is 0, the
 * servers behave correctly, so no test can detect the flaw. Not thread-safe.
 */
public final class DeviationCounter {
  /**
   * For each flaw class, the constructor of a generated {@link RulesDelegate}. It passes the rules
   * that the flaw overrides to the counting proxy, and all others directly to the flaw.
   */
  private static final ClassValue<Constructor<?>> DELEGATE_CONSTRUCTORS =
      new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> flaw) {
          return RulesDelegate.constructor(rule -> Flaws.breaks(flaw, rule));
        }
      };

  private final Flaw flaw;
  private long deviations;

  public DeviationCounter(Flaw flaw) {
    this.flaw = flaw;
  }

  /** Returns rules that behave like the flaw and count its deviations. */
  public RaftRules rules() {
    Object countingProxy =
        Proxy.newProxyInstance(
            RaftRules.class.getClassLoader(),
            new Class<?>[] {RaftRules.class},
            (proxy, rule, arguments) -> invokeAndCount(rule, arguments));
    try {
      return (RaftRules)
          DELEGATE_CONSTRUCTORS.get(flaw.getClass()).newInstance(countingProxy, flaw);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create rules that count: " + e, e);
    }
  }

  /** How often the flaw has deviated from the Raft paper. */
  public long deviations() {
    return deviations;
  }

  private @Nullable Object invokeAndCount(Method rule, @Nullable Object @Nullable [] arguments)
      throws Throwable {
    try {
      Object flawResult = rule.invoke(flaw, arguments);
      if (deviates(flawResult, rule, arguments)) {
        deviations++;
      }
      return flawResult;
    } catch (InvocationTargetException e) {
      throw e.getCause() == null ? e : e.getCause();
    }
  }

  /**
   * Whether the flaw's result differs from correct Raft's. A rule that takes a random generator
   * always counts as different, since a second call would draw more random numbers and change the
   * run.
   */
  private static boolean deviates(
      @Nullable Object flawResult, Method rule, @Nullable Object @Nullable [] arguments)
      throws ReflectiveOperationException {
    return takesRandomGenerator(arguments)
        || !Objects.equals(flawResult, rule.invoke(RaftRules.OF_THE_PAPER, arguments));
  }

  private static boolean takesRandomGenerator(@Nullable Object @Nullable [] arguments) {
    return arguments != null
        && arguments.length > 0
        && arguments[arguments.length - 1] instanceof RandomGenerator;
  }

  /**
   * Generates a {@link RaftRules} class that forwards selected methods to one delegate and the rest
   * to another. The rules are called very often, so a {@link java.lang.reflect.Proxy} for all of
   * them would make simulations take 50% longer.
   */
  private static final class RulesDelegate {
    private static final String CLASS_NAME = "minos/invariant/DelegatedRules";
    private static final String OBJECT = Type.getInternalName(Object.class);
    private static final String RULES = Type.getInternalName(RaftRules.class);
    private static final String RULES_DESCRIPTOR = Type.getDescriptor(RaftRules.class);
    private static final String MATCHING_FIELD = "some";
    private static final String FALLBACK_FIELD = "rest";

    private RulesDelegate() {}

    /**
     * Returns the constructor of the generated class. It takes two {@link RaftRules}: the delegate
     * for the matching rules, and the delegate for the rest.
     */
    static Constructor<?> constructor(Predicate<Method> matching) {
      try {
        return MethodHandles.lookup()
            .defineHiddenClass(classFile(matching), /* initialize= */ true)
            .lookupClass()
            .getConstructor(RaftRules.class, RaftRules.class);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot create rules that count: " + e, e);
      }
    }

    private static byte[] classFile(Predicate<Method> matching) {
      ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
      writer.visit(V25, ACC_PUBLIC | ACC_FINAL, CLASS_NAME, null, OBJECT, new String[] {RULES});
      writer.visitField(ACC_FINAL, MATCHING_FIELD, RULES_DESCRIPTOR, null, null);
      writer.visitField(ACC_FINAL, FALLBACK_FIELD, RULES_DESCRIPTOR, null, null);
      writeConstructor(writer);
      for (Method rule : RaftRules.class.getMethods()) {
        writeRule(writer, rule, matching.test(rule) ? MATCHING_FIELD : FALLBACK_FIELD);
      }
      return writer.toByteArray();
    }

    private static void writeConstructor(ClassWriter writer) {
      String descriptor = "(" + RULES_DESCRIPTOR + RULES_DESCRIPTOR + ")V";
      MethodVisitor code = writer.visitMethod(ACC_PUBLIC, "<init>", descriptor, null, null);
      code.visitVarInsn(ALOAD, 0);
      code.visitMethodInsn(INVOKESPECIAL, OBJECT, "<init>", "()V", /* isInterface= */ false);
      writeFieldAssignment(code, MATCHING_FIELD, /* argument= */ 1);
      writeFieldAssignment(code, FALLBACK_FIELD, /* argument= */ 2);
      code.visitInsn(RETURN);
      code.visitMaxs(0, 0); // COMPUTE_MAXS replaces the zeros
    }

    private static void writeFieldAssignment(MethodVisitor code, String field, int argument) {
      code.visitVarInsn(ALOAD, 0);
      code.visitVarInsn(ALOAD, argument);
      code.visitFieldInsn(PUTFIELD, CLASS_NAME, field, RULES_DESCRIPTOR);
    }

    /** Writes a method that forwards the rule to the delegate in the given field. */
    private static void writeRule(ClassWriter writer, Method rule, String field) {
      String descriptor = Type.getMethodDescriptor(rule);
      MethodVisitor code = writer.visitMethod(ACC_PUBLIC, rule.getName(), descriptor, null, null);
      code.visitVarInsn(ALOAD, 0);
      code.visitFieldInsn(GETFIELD, CLASS_NAME, field, RULES_DESCRIPTOR);
      int slot = 1; // slot 0 holds "this"
      for (Type argument : Type.getArgumentTypes(rule)) {
        code.visitVarInsn(argument.getOpcode(ILOAD), slot);
        slot += argument.getSize();
      }
      code.visitMethodInsn(
          INVOKEINTERFACE, RULES, rule.getName(), descriptor, /* isInterface= */ true);
      code.visitInsn(Type.getReturnType(rule).getOpcode(IRETURN));
      code.visitMaxs(0, 0);
    }
  }
}
