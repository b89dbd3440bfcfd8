package io.groundwork.controller.ssh;

/** Starts threads that do not keep the program from ending. */
final class DaemonThread {

  private DaemonThread() {}

  static Thread start(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.start();
    return thread;
  }
}
