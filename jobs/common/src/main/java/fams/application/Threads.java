package fams.application;

import java.io.IOException;

/** Runs the launcher's background work. */
final class Threads {
  private Threads() {}

  interface Step {
    void run() throws Hold, IOException;
  }

  static void quietly(Step step) {
    try {
      step.run();
    } catch (Hold | IOException | RuntimeException e) {
      // The step is repeated later, or is not essential.
    }
  }

  interface Loop {
    void run() throws InterruptedException;
  }

  static void daemon(String name, Loop loop) {
    Thread thread = new Thread(() -> {
      try {
        loop.run();
      } catch (InterruptedException e) {
        // These threads are never interrupted.
      }
    }, name);
    thread.setDaemon(true);
    thread.start();
  }
}
