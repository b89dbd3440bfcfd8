package io.groundwork.controller.command;

import io.groundwork.agent.download.ProxyLogin;
import io.groundwork.controller.report.Terminal;
import io.groundwork.controller.runtime.BuildVersion;

/** The main class. For {@code --version} alone it loads no other classes. */
public final class Main {
  private Main() {}

  /** Runs a command and exits with its exit code. */
  public static void main(String[] args) {
    long started = System.nanoTime();
    if (args.length == 1 && (args[0].equals("--version") || args[0].equals("-V"))) {
      Terminal.say(BuildVersion.text());
      return;
    }
    ProxyLogin.allowForHttps();
    System.exit(CommandLineFactory.run(started, args));
  }
}
