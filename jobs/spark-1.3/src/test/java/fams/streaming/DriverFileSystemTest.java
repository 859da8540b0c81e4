package fams.streaming;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assert.fail;

import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.Random;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FSDataInputStream;
import org.apache.hadoop.fs.FSDataOutputStream;
import org.apache.hadoop.fs.FileAlreadyExistsException;
import org.apache.hadoop.fs.FileStatus;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.fs.Path;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class DriverFileSystemTest {
  @Rule public TemporaryFolder folder = new TemporaryFolder();
  private DriverFileServer server;
  private FileSystem files;

  @Before
  public void serve() throws Exception {
    server = new DriverFileServer(InetAddress.getByName("127.0.0.1"), "secret");
    files = files("secret");
  }

  private FileSystem files(String token) throws IOException {
    Configuration conf = new Configuration();
    DriverFileSystem.configure(conf, "127.0.0.1", server.port(), token, folder.getRoot().getPath());
    return DriverFileSystems.openDefault(conf);
  }

  private void write(String path, String text) throws IOException {
    try (FSDataOutputStream out = files.create(new Path(path))) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
  }

  private String text(String path) throws IOException {
    return new String(Files.readAllBytes(folder.getRoot().toPath().resolve(path)), StandardCharsets.UTF_8);
  }

  @Test
  public void resolvesRelativePathsInTheDriverDirectory() throws Exception {
    write("a/b", "x");
    assertEquals("x", text("a/b"));
    assertEquals("fams:" + folder.getRoot() + "/a/b", files.getFileStatus(new Path("a/b")).getPath().toString());
    assertEquals(1, files.listStatus(new Path("fams:///" + folder.getRoot() + "/a")).length);
  }

  @Test
  public void readsFromAnyPosition() throws Exception {
    byte[] bytes = new byte[300_001];
    new Random(1).nextBytes(bytes);
    try (FSDataOutputStream out = files.create(new Path("large"))) {
      out.write(bytes);
      assertEquals(bytes.length, out.getPos());
    }
    assertEquals(bytes.length, files.getFileStatus(new Path("large")).getLen());
    byte[] back = new byte[bytes.length];
    try (FSDataInputStream in = files.open(new Path("large"))) {
      in.readFully(0, back);
      assertArrayEquals(bytes, back);
      in.seek(200_000);
      assertEquals(bytes[200_000] & 0xff, in.read());
      in.seek(bytes.length);
      assertEquals(-1, in.read());
      assertEquals(-1, in.read());
      try {
        in.readFully(bytes.length - 1, new byte[2]);
        fail("read past the end of the file");
      } catch (EOFException e) {
        // Expected.
      }
    }
  }

  @Test
  public void supportsFlushAndAppend() throws Exception {
    try (FSDataOutputStream out = files.create(new Path("log"))) {
      out.write("one".getBytes(StandardCharsets.UTF_8));
      out.hflush();
      assertEquals("one", text("log"));
    }
    try (FSDataOutputStream out = files.append(new Path("log"))) {
      assertEquals(3, out.getPos());
      out.write("two".getBytes(StandardCharsets.UTF_8));
    }
    assertEquals("onetwo", text("log"));
  }

  @Test
  public void renameReplacesAFileOrMovesIntoADirectory() throws Exception {
    write("from", "1");
    write("to", "2");
    assertTrue(files.rename(new Path("from"), new Path("to")));
    assertEquals("1", text("to"));
    assertFalse(files.rename(new Path("from"), new Path("to")));
    files.mkdirs(new Path("dir"));
    assertTrue(files.rename(new Path("to"), new Path("dir")));
    assertEquals("1", text("dir/to"));
  }

  @Test
  public void reportsMissingAndExistingFilesLikeHadoop() throws Exception {
    try {
      files.open(new Path("nothing"));
      fail("opened a missing file");
    } catch (FileNotFoundException e) {
      // Expected.
    }
    assertFalse(files.exists(new Path("nothing")));
    assertFalse(files.delete(new Path("nothing"), true));
    write("there", "x");
    try {
      files.create(new Path("there"), false);
      fail("overwrote an existing file");
    } catch (FileAlreadyExistsException e) {
      // Expected.
    }
    write("d/e/f", "x");
    try {
      files.delete(new Path("d"), false);
      fail("deleted a non-empty directory");
    } catch (IOException e) {
      // Expected.
    }
    assertTrue(files.delete(new Path("d"), true));
    assertFalse(files.exists(new Path("d")));
  }

  @Test
  public void listsFileTypesAndUnusualNames() throws Exception {
    write("d/plain", "12");
    write("d/sub/x", "");
    Files.write(folder.getRoot().toPath().resolve("d/a b:c"), new byte[3]);
    StringBuilder seen = new StringBuilder();
    FileStatus[] found = files.listStatus(new Path("d"));
    java.util.Arrays.sort(found);
    for (FileStatus status : found) seen.append(status.getPath().getName()).append(status.isDirectory() ? "/" : " " + status.getLen()).append(';');
    assertEquals("a b:c 3;plain 2;sub/;", seen.toString());
  }

  @Test
  public void rejectsAWrongToken() throws Exception {
    write("mine", "x");
    try {
      files("guess").getFileStatus(new Path("mine"));
      fail("accepted a wrong token");
    } catch (IOException e) {
      assertFalse(e instanceof FileNotFoundException);
    }
  }

  @Test
  public void survivesAnAbortedWrite() throws Exception {
    try (java.net.Socket socket = new java.net.Socket("127.0.0.1", server.port())) {
      java.io.DataOutputStream out = new java.io.DataOutputStream(socket.getOutputStream());
      out.writeUTF("secret");
      out.writeByte(DriverFileProtocol.WRITE);
      out.writeUTF(folder.getRoot() + "/cut");
      out.writeBoolean(true);
      out.writeBoolean(false);
      out.writeInt(10);
      out.write(1);
    }
    write("whole", "x");
    assertEquals("x", text("whole"));
  }
}
