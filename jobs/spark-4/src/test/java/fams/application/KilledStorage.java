package fams.application;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** A storage whose process is killed after a number of writes. */
final class KilledStorage {
  private KilledStorage() {}

  static Storage after(int writes, Storage storage) {
    return wrap(storage, new AtomicInteger(writes));
  }

  private static Storage wrap(Storage storage, AtomicInteger left) {
    return (Storage) Proxy.newProxyInstance(Storage.class.getClassLoader(), new Class<?>[] {Storage.class}, (proxy, method, arguments) -> {
      if (Set.of("write", "copy", "move", "delete").contains(method.getName()) && left.getAndDecrement() <= 0) throw new IOException("killed");
      Object result = method.invoke(storage, arguments);
      return result instanceof Storage child ? wrap(child, left) : result;
    });
  }
}
