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
import static org.objectweb.asm.Opcodes.V21;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.function.Predicate;
import minos.raft.RaftRules;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Type;

/**
 * Generates a {@link RaftRules} class that forwards selected methods to one delegate and the rest
 * to another. The rules are called very often, so a {@link java.lang.reflect.Proxy} for all of them
 * would make simulations take 50% longer.
 */
final class RulesDelegate {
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
    writer.visit(V21, ACC_PUBLIC | ACC_FINAL, CLASS_NAME, null, OBJECT, new String[] {RULES});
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
