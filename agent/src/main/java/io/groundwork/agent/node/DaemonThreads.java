package io.groundwork.agent.node;

import java.util.concurrent.ThreadFactory;

/** Makes threads that do not keep the program from ending, also while they are blocked. */
public record DaemonThreads(String name) implements ThreadFactory {
  public static Thread start(String name, Runnable work) {
    Thread thread = new DaemonThreads(name).newThread(work);
    thread.start();
    return thread;
  }

  @Override
  public Thread newThread(Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    return thread;
  }
}
