package fams.daemon;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import org.apache.xbean.asm9.ClassReader;
import org.apache.xbean.asm9.ClassVisitor;
import org.apache.xbean.asm9.ClassWriter;
import org.apache.xbean.asm9.MethodVisitor;
import org.apache.xbean.asm9.Opcodes;

/** Passes each of Spark's RPC connections to {@link DeadPeers}. Uses the ASM that Spark ships. */
public final class ConnectionTransformer implements ClassFileTransformer {
  public static final String TARGET = "org/apache/spark/network/TransportContext";
  private static final String CHANNEL = "Lio/netty/channel/socket/SocketChannel;";

  @Override
  public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] code) {
    if (!TARGET.equals(name)) return null;
    ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
    new ClassReader(code).accept(new ClassVisitor(Opcodes.ASM9, writer) {
      @Override
      public MethodVisitor visitMethod(int access, String method, String descriptor, String signature, String[] exceptions) {
        MethodVisitor next = super.visitMethod(access, method, descriptor, signature, exceptions);
        if (!method.equals("initializePipeline") || !descriptor.startsWith("(" + CHANNEL)) return next;
        return new MethodVisitor(Opcodes.ASM9, next) {
          @Override
          public void visitCode() {
            super.visitCode();
            visitVarInsn(Opcodes.ALOAD, 1);
            visitMethodInsn(Opcodes.INVOKESTATIC, "fams/daemon/DeadPeers", "detectOn", "(" + CHANNEL + ")V", false);
          }
        };
      }
    }, 0);
    return writer.toByteArray();
  }
}
