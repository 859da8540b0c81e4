package fams.security;

import org.apache.xbean.asm9.ClassReader;
import org.apache.xbean.asm9.ClassVisitor;
import org.apache.xbean.asm9.ClassWriter;
import org.apache.xbean.asm9.MethodVisitor;
import org.apache.xbean.asm9.Opcodes;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;

/**
 * Redirects the calls that one class makes to one method. They go to the static method of the same name in another class, which takes the
 * receiver of an instance method as its first argument. Uses the ASM that Spark 4 ships.
 */
final class CallTransformer implements ClassFileTransformer {
  private final String caller;
  private final String owner;
  private final String method;
  private final String replacement;

  /** @param caller an internal name, such as java/lang/String; so is `owner`, the class that declares `method` */
  CallTransformer(String caller, String owner, String method, Class<?> replacement) {
    this.caller = caller;
    this.owner = owner;
    this.method = method;
    this.replacement = replacement.getName().replace('.', '/');
  }

  @Override
  public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] code) {
    if (!caller.equals(name)) return null;
    ClassWriter writer = new ClassWriter(0);
    new ClassReader(code).accept(new ClassVisitor(Opcodes.ASM9, writer) {
      @Override
      public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] exceptions) {
        return redirect(super.visitMethod(access, name, descriptor, signature, exceptions));
      }
    }, 0);
    return writer.toByteArray();
  }

  private MethodVisitor redirect(MethodVisitor next) {
    return new MethodVisitor(Opcodes.ASM9, next) {
      @Override
      public void visitMethodInsn(int opcode, String calledClass, String calledMethod, String descriptor, boolean isInterface) {
        if (!owner.equals(calledClass) || !method.equals(calledMethod)) {
          super.visitMethodInsn(opcode, calledClass, calledMethod, descriptor, isInterface);
          return;
        }
        String asStatic = opcode == Opcodes.INVOKESTATIC ? descriptor : "(L" + owner + ";" + descriptor.substring(1);
        super.visitMethodInsn(Opcodes.INVOKESTATIC, replacement, method, asStatic, false);
      }
    };
  }
}
