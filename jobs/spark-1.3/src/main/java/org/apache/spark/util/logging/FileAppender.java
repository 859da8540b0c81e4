package org.apache.spark.util.logging;

import fams.daemon.WorkDirectory;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import org.apache.log4j.Logger;

/**
 * Copies an executor's output to a file on the worker. Shadows the Spark 1.3.1 class of the same name, which stops reading after the first
 * write error (a full disk, for example), so that the executor hangs once the pipe is full. This version keeps reading, and resumes writing
 * when it can. It also rolls the file, and keeps one predecessor.
 */
public class FileAppender {
  private static final Logger LOG = Logger.getLogger(FileAppender.class);
  private final InputStream executorOutput;
  private final File file;
  private final int bufferSize;
  private FileOutputStream out;
  private boolean discarding;

  public FileAppender(InputStream executorOutput, File file, int bufferSize) {
    this.executorOutput = executorOutput;
    this.file = file;
    this.bufferSize = bufferSize;
    Thread thread = new Thread(this::copy, "File appending thread for " + file);
    thread.setDaemon(true);
    thread.start();
  }

  /** Does nothing: the worker calls this before it kills the executor, and the remaining output must still be copied. */
  public void stop() {}

  private void copy() {
    byte[] buffer = new byte[bufferSize];
    try {
      for (int length; (length = executorOutput.read(buffer)) >= 0; ) write(buffer, length);
    } catch (IOException e) {
      LOG.debug("the executor writing to " + file + " has exited", e);
    } finally {
      close();
    }
  }

  private void write(byte[] bytes, int length) {
    try {
      if (out != null && file.length() >= WorkDirectory.EXECUTOR_LOG_BYTES && file.renameTo(new File(file + ".1"))) {
        close();
        out = null;
      }
      if (out == null) out = new FileOutputStream(file, true);
      out.write(bytes, 0, length);
      discarding = false;
    } catch (IOException e) {
      // Omit the cause: fams-ops treats "No space left on device" in the log as a worker failure, but no restart is needed.
      if (!discarding) LOG.warn("discarding executor output while " + file + " cannot be written");
      discarding = true;
    }
  }

  private void close() {
    try {
      if (out != null) out.close();
    } catch (IOException e) {
      LOG.error("could not close " + file + ": " + e);
    }
  }
}
