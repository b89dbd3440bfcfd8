package io.groundwork.controller.ssh;

import io.groundwork.agent.node.DaemonThreads;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Secret;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session.Command;
import net.schmizz.sshj.connection.channel.direct.Signal;
import org.jspecify.annotations.Nullable;

/**
 * A command that runs as root on the node. Shell profiles may print text first, so the output of
 * the command starts with a marker.
 */
final class RootProcess implements AutoCloseable {
  // More than any profile prints. A node that sends more before the marker is treated as an error.
  private static final int MAX_NOISE = 256 * 1024;
  private static final int MAX_LINE = 4096;
  private final SshTarget sshTarget;
  private final RootAccess rootAccess;
  private final Command command;
  private final CommandInput in;
  private final @Nullable SudoPromptResponder responder;
  private final InputStream err;

  private RootProcess(
      SshTarget sshTarget,
      RootAccess rootAccess,
      Command command,
      CommandInput in,
      @Nullable SudoPromptResponder responder,
      InputStream err) {
    this.sshTarget = sshTarget;
    this.rootAccess = rootAccess;
    this.command = command;
    this.in = in;
    this.responder = responder;
    this.err = err;
  }

  static RootProcess start(
      SshConnection connection, RootAccess rootAccess, @Nullable Secret password, List<String> argv)
      throws IOException {
    SshTarget sshTarget = connection.sshTarget();
    RejectedPasswords.SUDO.requireNotRejected(sshTarget, password);
    Command command = exec(connection, commandLine(rootAccess.argv(argv)), rootAccess.terminal());
    CommandInput in = connection.input(command);
    SudoPromptResponder responder = null;
    InputStream err = command.getErrorStream();
    if (password != null && !rootAccess.direct()) {
      Runnable cut = () -> kill(command);
      responder = new SudoPromptResponder(rootAccess.prompt(), password, in, cut);
      if (!rootAccess.terminal()) {
        err = StderrReader.watched(err, responder, sshTarget.host());
      }
    }
    return new RootProcess(sshTarget, rootAccess, command, in, responder, err);
  }

  /** Tries twice, because for a moment sshd still counts a closed session against MaxSessions. */
  private static Command exec(SshConnection connection, String line, boolean terminal)
      throws IOException {
    try {
      return connection.exec(line, terminal);
    } catch (OpenFailException e) {
      return connection.exec(line, terminal);
    }
  }

  InputStream out() {
    return command.getInputStream();
  }

  OutputStream in() {
    return in;
  }

  InputStream err() {
    return err;
  }

  /**
   * Reads up to the end of the first marker found, and returns that marker.
   *
   * @throws SessionException with the reason if the command ends before
   */
  String awaitMarker(String... marks) throws IOException {
    StringBuilder output = new StringBuilder();
    InputStream out = out();
    int b;
    while (output.length() < MAX_NOISE && (b = out.read()) >= 0) {
      output.append((char) b);
      if (responder != null && rootAccess.terminal()) {
        responder.next(b);
      }
      for (String mark : marks) {
        if (b == mark.charAt(mark.length() - 1) && endsWith(output, mark)) {
          return mark;
        }
      }
    }
    SessionException failure = failure(output.toString());
    if (responder != null) {
      RejectedPasswords.SUDO.record(sshTarget, responder.password(), failure);
    }
    throw failure;
  }

  /** Reads the rest of the line. */
  String line() throws IOException {
    StringBuilder line = new StringBuilder();
    int b;
    while (line.length() < MAX_LINE && (b = out().read()) >= 0 && b != '\n') {
      line.append((char) b);
    }
    return line.toString().trim();
  }

  private SessionException failure(String output) throws IOException {
    if (responder != null && responder.refused()) {
      return RootFailure.wrongPassword(sshTarget);
    }
    if (output.length() >= MAX_NOISE) {
      close();
    }
    String log = new String(err.readNBytes(MAX_NOISE), StandardCharsets.UTF_8);
    log = log.replace(rootAccess.prompt(), "");
    String all = rootAccess.terminal() ? output + log : log;
    return RootFailure.of(sshTarget, rootAccess, output, all, exitStatus());
  }

  private @Nullable Integer exitStatus() {
    try {
      command.join(2, TimeUnit.SECONDS);
    } catch (ConnectionException e) {
      return null;
    }
    return command.getExitStatus();
  }

  private static boolean endsWith(StringBuilder text, String mark) {
    int from = text.length() - mark.length();
    return from >= 0 && text.indexOf(mark, from) == from;
  }

  @Override
  public void close() {
    closeQuietly(command);
  }

  /**
   * Ends sudo at its second prompt. After any other end, PAM sees an attempt without a password,
   * which faillock counts as a further failure. OpenSSH before 7.9 ignores the signal.
   */
  private static void kill(Command command) {
    try {
      command.signal(Signal.KILL);
    } catch (IOException e) {
      // The connection is closed, and sudo ends with it.
    }
    closeQuietly(command);
  }

  private static void closeQuietly(Command command) {
    try {
      command.close();
    } catch (IOException e) {
      // Already closed with its connection.
    }
  }

  /**
   * Reads the stderr of a remote command, looks for sudo's prompt in it, and passes everything on.
   */
  private static final class StderrReader {
    private static final int PIPE = 256 * 1024;

    private StderrReader() {}

    /** Returns the same stream, monitored for the prompt. */
    static InputStream watched(InputStream err, SudoPromptResponder responder, String name)
        throws IOException {
      PipedInputStream rest = new PipedInputStream(PIPE);
      PipedOutputStream pipe = new PipedOutputStream(rest);
      DaemonThreads.start("stderr-" + name, () -> copy(err, responder, pipe));
      return rest;
    }

    private static void copy(
        InputStream err, SudoPromptResponder responder, PipedOutputStream pipe) {
      try (pipe) {
        byte[] buffer = new byte[8192];
        int n;
        while ((n = err.read(buffer)) >= 0) {
          for (int i = 0; i < n; i++) {
            responder.next(buffer[i] & 0xff);
          }
          pipe.write(buffer, 0, n);
          pipe.flush();
        }
      } catch (IOException e) {
        // The connection is closed, or the log is not read any more. In both cases the log has
        // ended.
      }
    }
  }

  /** Returns the command line that a shell splits into exactly these arguments. */
  static String commandLine(List<String> argv) {
    if (argv.stream().anyMatch(argument -> argument.indexOf('\0') >= 0)) {
      throw new IllegalArgumentException("an argument cannot contain NUL");
    }
    return argv.stream().map(ShellWords::word).collect(Collectors.joining(" "));
  }
}
