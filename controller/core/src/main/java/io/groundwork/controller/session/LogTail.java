package io.groundwork.controller.session;

import io.groundwork.controller.report.DebugLog;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads a stream and keeps its last lines, so that error messages can quote them. */
final class LogTail implements Runnable {
  private static final int KEPT = 8 << 10;
  private final String host;
  private final InputStream in;
  private byte[] kept = new byte[0];

  LogTail(String host, InputStream in) {
    this.host = host;
    this.in = in;
  }

  @Override
  public void run() {
    byte[] buffer = new byte[4096];
    try {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        add(buffer, count);
      }
    } catch (IOException e) {
      byte[] note =
          ("(the log was interrupted: " + e.getMessage() + ")").getBytes(StandardCharsets.UTF_8);
      add(note, note.length);
    }
    if (!text().isEmpty()) {
      DebugLog.write(host, "agent", text());
    }
  }

  private synchronized void add(byte[] bytes, int count) {
    byte[] all = Arrays.copyOf(kept, kept.length + count);
    System.arraycopy(bytes, 0, all, kept.length, count);
    kept = all.length <= KEPT ? all : Arrays.copyOfRange(all, all.length - KEPT, all.length);
  }

  /** Returns the last lines without control characters, because output of nodes is not trusted. */
  synchronized String text() {
    String text = new String(kept, StandardCharsets.UTF_8);
    StringBuilder clean = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      clean.append(each == '\n' || !Character.isISOControl(each) ? each : '.');
    }
    return clean.toString().strip();
  }
}
