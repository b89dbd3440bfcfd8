package io.groundwork.controller.ssh;

import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.controller.report.DebugLog;
import java.util.regex.Pattern;
import net.schmizz.sshj.common.LoggerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;

/**
 * Passes the SSH library's log of one connection to the debug log: the handshake, the login and the
 * channels. Loggers that can print packets, or that count each of them, stay silent.
 */
record SshLog(String host) implements LoggerFactory {
  private static final Pattern WANTED =
      Pattern.compile(
          "net\\.schmizz\\.sshj\\.(?:transport\\.(?:TransportImpl|KeyExchanger|Reader|kex\\..*)"
              + "|userauth\\.UserAuthImpl|connection\\.(?:ConnectionImpl|channel\\.direct\\..*))"
              + "|com\\.hierynomus\\.sshj\\.transport\\.IdentificationStringParser");

  private static final Pattern FLOW_CONTROL = Pattern.compile("(?i)window.adjust");

  /** Writes what Groundwork itself does on the connection. */
  void write(String text) {
    DebugLog.write(host, "ssh", text);
  }

  /** Writes a failure with its causes. */
  void write(String text, @Nullable Throwable failure) {
    write(ErrorMessages.withCauses(text, failure));
  }

  @Override
  public Logger getLogger(String name) {
    return DebugLog.isOpen() && WANTED.matcher(name).matches()
        ? new DebugLogger(this, name.substring(name.lastIndexOf('.') + 1))
        : NOPLogger.NOP_LOGGER;
  }

  @Override
  public Logger getLogger(Class<?> type) {
    return getLogger(type.getName());
  }

  private static final class DebugLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    private final transient SshLog log;

    DebugLogger(SshLog log, String name) {
      this.log = log;
      this.name = name;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level,
        @Nullable Marker marker,
        String pattern,
        Object @Nullable [] arguments,
        @Nullable Throwable failure) {
      if (!FLOW_CONTROL.matcher(pattern).find()) {
        log.write(name + ": " + MessageFormatter.basicArrayFormat(pattern, arguments), failure);
      }
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return true;
    }

    @Override
    public boolean isInfoEnabled() {
      return true;
    }

    @Override
    public boolean isWarnEnabled() {
      return true;
    }

    @Override
    public boolean isErrorEnabled() {
      return true;
    }

    @Override
    protected @Nullable String getFullyQualifiedCallerName() {
      return null;
    }
  }
}
