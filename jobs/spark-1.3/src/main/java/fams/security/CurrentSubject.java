package fams.security;

import java.lang.instrument.ClassFileTransformer;
import java.lang.reflect.Method;
import java.security.AccessControlContext;
import javax.security.auth.Subject;

/** Lets Hadoop 2.2 find its current user on Java 23 and later, where Subject.getSubject throws UnsupportedOperationException. */
public final class CurrentSubject {
  /** Subject.current, the replacement; null before Java 18. */
  private static final Method CURRENT = findCurrent();

  private CurrentSubject() {}

  static ClassFileTransformer transformer() {
    return new CallTransformer("org/apache/hadoop/security/UserGroupInformation", "javax/security/auth/Subject", "getSubject",
        CurrentSubject.class);
  }

  /** Hadoop calls this instead of Subject.getSubject, always with the context of the current thread. */
  public static Subject getSubject(AccessControlContext context) throws ReflectiveOperationException {
    return CURRENT == null ? Subject.getSubject(context) : (Subject) CURRENT.invoke(null);
  }

  private static Method findCurrent() {
    try {
      return Subject.class.getMethod("current");
    } catch (NoSuchMethodException e) {
      return null;
    }
  }
}
