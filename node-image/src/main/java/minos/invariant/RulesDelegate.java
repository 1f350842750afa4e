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
 * Generates a class that implements {@link RaftRules} by delegating some rules to one object and
 * the rest to another. A {@link java.lang.reflect.Proxy} for all rules would make simulations take
 * 50 % longer, since servers call the rules so often.
 */
final class RulesDelegate {
  private static final String SELF = "minos/invariant/DelegatedRules";
  private static final String OBJECT = Type.getInternalName(Object.class);
  private static final String RULES = Type.getInternalName(RaftRules.class);
  private static final String RULES_TYPE = Type.getDescriptor(RaftRules.class);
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
          .defineHiddenClass(classFile(matching), true)
          .lookupClass()
          .getConstructor(RaftRules.class, RaftRules.class);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create rules that count: " + e, e);
    }
  }

  private static byte[] classFile(Predicate<Method> matching) {
    ClassWriter file = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    file.visit(V21, ACC_PUBLIC | ACC_FINAL, SELF, null, OBJECT, new String[] {RULES});
    file.visitField(ACC_FINAL, MATCHING_FIELD, RULES_TYPE, null, null);
    file.visitField(ACC_FINAL, FALLBACK_FIELD, RULES_TYPE, null, null);
    writeConstructor(file);
    for (Method rule : RaftRules.class.getMethods()) {
      writeRule(file, rule, matching.test(rule) ? MATCHING_FIELD : FALLBACK_FIELD);
    }
    return file.toByteArray();
  }

  private static void writeConstructor(ClassWriter file) {
    String type = "(" + RULES_TYPE + RULES_TYPE + ")V";
    MethodVisitor code = file.visitMethod(ACC_PUBLIC, "<init>", type, null, null);
    code.visitVarInsn(ALOAD, 0);
    code.visitMethodInsn(INVOKESPECIAL, OBJECT, "<init>", "()V", false);
    writeField(code, MATCHING_FIELD, 1);
    writeField(code, FALLBACK_FIELD, 2);
    code.visitInsn(RETURN);
    code.visitMaxs(0, 0);
  }

  private static void writeField(MethodVisitor code, String field, int argument) {
    code.visitVarInsn(ALOAD, 0);
    code.visitVarInsn(ALOAD, argument);
    code.visitFieldInsn(PUTFIELD, SELF, field, RULES_TYPE);
  }

  /** Writes a method that forwards the rule to the delegate in the given field. */
  private static void writeRule(ClassWriter file, Method rule, String field) {
    String type = Type.getMethodDescriptor(rule);
    MethodVisitor code = file.visitMethod(ACC_PUBLIC, rule.getName(), type, null, null);
    code.visitVarInsn(ALOAD, 0);
    code.visitFieldInsn(GETFIELD, SELF, field, RULES_TYPE);
    int slot = 1;
    for (Type argument : Type.getArgumentTypes(rule)) {
      code.visitVarInsn(argument.getOpcode(ILOAD), slot);
      slot += argument.getSize();
    }
    code.visitMethodInsn(INVOKEINTERFACE, RULES, rule.getName(), type, true);
    code.visitInsn(Type.getReturnType(rule).getOpcode(IRETURN));
    code.visitMaxs(0, 0);
  }
}
