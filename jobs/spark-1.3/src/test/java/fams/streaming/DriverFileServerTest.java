package fams.streaming;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.junit.After;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.rules.Timeout;

/** Unauthenticated clients must not lock out the executors or keep a core busy. */
public class DriverFileServerTest {
  private static final int MAX_UNAUTHENTICATED = 20;
  private static final int AUTH_TIMEOUT_MS = 1500;
  @Rule public final TemporaryFolder folder = new TemporaryFolder();
  @Rule public final Timeout deadline = Timeout.seconds(60);
  private final List<Socket> sockets = new ArrayList<>();

  @After
  public void close() throws Exception {
    for (Socket socket : sockets) socket.close();
  }

  private static ServerSocket listening() throws IOException {
    return new ServerSocket(0, 512, InetAddress.getByName("127.0.0.1"));
  }

  private FileSystem files(int port) throws IOException {
    Configuration conf = new Configuration();
    DriverFileSystem.configure(conf, "127.0.0.1", port, "secret", folder.getRoot().getPath());
    return DriverFileSystems.openDefault(conf);
  }

  private Socket connectWithoutToken(int port) throws IOException {
    Socket socket = new Socket("127.0.0.1", port);
    socket.setSoTimeout(20_000);
    sockets.add(socket);
    return socket;
  }

  /** Waits until the server closes the socket. */
  private static long millisUntilClosed(Socket socket) throws IOException {
    long startNs = System.nanoTime();
    try {
      assertEquals(-1, socket.getInputStream().read());
    } catch (java.net.SocketTimeoutException e) {
      throw new AssertionError("it is still open", e);
    } catch (IOException e) {
      // A reset also counts as closed.
    }
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
  }

  /** Counts only threads that are serving a connection; idle pool threads linger. */
  private static int threads() {
    int found = 0;
    for (StackTraceElement[] stack : Thread.getAllStackTraces().values())
      for (StackTraceElement frame : stack) if (frame.getClassName().equals(DriverFileServer.class.getName()) && frame.getMethodName().equals("serve")) found++;
    return found;
  }

  @Test
  public void idleConnectionsDoNotLockOutClients() throws Exception {
    int before = threads();
    DriverFileServer server = new DriverFileServer(listening(), "secret", MAX_UNAUTHENTICATED, AUTH_TIMEOUT_MS);
    for (int i = 0; i < 400; i++) connectWithoutToken(server.port());
    FileSystem files = files(server.port());
    try (FSDataOutputStream out = files.create(new Path("a"))) {
      out.write(1);
    }
    assertEquals(1, files.getFileStatus(new Path("a")).getLen());
    for (Socket socket : sockets) millisUntilClosed(socket);
    for (int i = 0; threads() > before && i < 100; i++) Thread.sleep(50);
    assertTrue(threads() + " threads", threads() <= before);
  }

  @Test
  public void closesASlowUnauthenticatedClient() throws Exception {
    DriverFileServer server = new DriverFileServer(listening(), "secret", MAX_UNAUTHENTICATED, AUTH_TIMEOUT_MS);
    Socket socket = connectWithoutToken(server.port());
    Thread slowClient = new Thread(() -> {
      try {
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeShort(60_000);
        while (true) {
          out.writeByte('x');
          Thread.sleep(100);
        }
      } catch (IOException | InterruptedException e) {
        // Expected.
      }
    });
    slowClient.setDaemon(true);
    slowClient.start();
    assertTrue(millisUntilClosed(socket) < 3 * AUTH_TIMEOUT_MS + 2000);
  }

  @Test
  public void anAuthenticatedWriterMayPause() throws Exception {
    DriverFileServer server = new DriverFileServer(listening(), "secret", MAX_UNAUTHENTICATED, AUTH_TIMEOUT_MS);
    FileSystem files = files(server.port());
    try (FSDataOutputStream out = files.create(new Path("slow"))) {
      out.write(1);
      out.hflush();
      Thread.sleep(2 * AUTH_TIMEOUT_MS);
      for (int i = 0; i < 2 * MAX_UNAUTHENTICATED; i++) connectWithoutToken(server.port());
      out.write(2);
    }
    assertEquals(2, files.getFileStatus(new Path("slow")).getLen());
  }

  @Test
  public void backsOffWhenAcceptFails() throws Exception {
    AtomicInteger tries = new AtomicInteger();
    int failures = 7;
    ServerSocket failing = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1")) {
      @Override
      public Socket accept() throws IOException {
        if (tries.incrementAndGet() <= failures) throw new IOException("Too many open files");
        return super.accept();
      }
    };
    long startNs = System.nanoTime();
    DriverFileServer server = new DriverFileServer(failing, "secret", MAX_UNAUTHENTICATED, AUTH_TIMEOUT_MS);
    files(server.port()).mkdirs(new Path("d"));
    // The backoff adds up to 10 + 20 + 40 + ... ms.
    assertTrue(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) >= 1000);
    assertTrue(tries + " tries", tries.get() <= failures + 4);
  }
}
