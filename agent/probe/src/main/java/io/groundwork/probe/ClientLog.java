package io.groundwork.probe;

import io.groundwork.agent.engine.ErrorMessages;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.requests.RequestHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPLogger;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Writes the log of Kafka's and ZooKeeper's clients to stderr, for {@code --debug}. The agent names
 * this class in the property {@code slf4j.provider}.
 *
 * <p>Requests and responses contain messages, settings and password hashes. So only the loggers of
 * connections give details, an argument of an unknown type is shown as the name of its class, and
 * the loggers of SASL and of settings stay silent.
 */
public final class ClientLog implements SLF4JServiceProvider {
  private static final Pattern SILENT =
      Pattern.compile("(?i).*(?:sasl|\\.security\\.(?!ssl\\.)|login|config$).*");
  private static final Pattern DETAILED =
      Pattern.compile(
          "org\\.apache\\.kafka\\.(?:clients\\.NetworkClient|common\\.network\\.(?:Selector|SslTransportLayer))");
  private static final List<Class<?>> HARMLESS =
      List.of(
          String.class,
          Number.class,
          Boolean.class,
          Enum.class,
          Throwable.class,
          InetAddress.class,
          X500Principal.class,
          SocketAddress.class,
          Node.class,
          RequestHeader.class);

  private final IMarkerFactory markers = new BasicMarkerFactory();
  private final MDCAdapter context = new NOPMDCAdapter();

  @Override
  public ILoggerFactory getLoggerFactory() {
    return name -> logger(name, System.err::println);
  }

  static Logger logger(String name, Consumer<String> out) {
    return SILENT.matcher(name).matches()
        ? NOPLogger.NOP_LOGGER
        : new LineLogger(name, DETAILED.matcher(name).matches(), out);
  }

  @Override
  public IMarkerFactory getMarkerFactory() {
    return markers;
  }

  @Override
  public MDCAdapter getMDCAdapter() {
    return context;
  }

  @Override
  public String getRequestedApiVersion() {
    return "2.0.99";
  }

  @Override
  public void initialize() {}

  private static String shown(@Nullable Object argument) {
    return argument == null || HARMLESS.stream().anyMatch(type -> type.isInstance(argument))
        ? String.valueOf(argument)
        : "<" + argument.getClass().getSimpleName() + ">";
  }

  private static final class LineLogger extends LegacyAbstractLogger {
    private static final long serialVersionUID = 1L;

    private static final long REPEAT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final transient Set<String> recent = new HashSet<>();
    private long recentSince = System.nanoTime();
    private final boolean isDetailed;
    private final transient Consumer<String> out;

    LineLogger(String name, boolean isDetailed, Consumer<String> out) {
      this.name = name.substring(name.lastIndexOf('.') + 1);
      this.isDetailed = isDetailed;
      this.out = out;
    }

    @Override
    protected void handleNormalizedLoggingCall(
        Level level,
        @Nullable Marker marker,
        String pattern,
        Object @Nullable [] arguments,
        @Nullable Throwable failure) {
      Object[] safe =
          Stream.ofNullable(arguments).flatMap(Arrays::stream).map(ClientLog::shown).toArray();
      String text = level + " " + name + ": " + MessageFormatter.basicArrayFormat(pattern, safe);
      String entry = ErrorMessages.withCauses(text, failure);
      if (isNew(entry)) {
        out.accept(entry);
      }
    }

    /** A client without a server can say the same thousands of times a second. */
    private synchronized boolean isNew(String entry) {
      if (System.nanoTime() - recentSince > REPEAT_NANOS) {
        recent.clear();
        recentSince = System.nanoTime();
      }
      return recent.add(entry);
    }

    @Override
    public boolean isTraceEnabled() {
      return false;
    }

    @Override
    public boolean isDebugEnabled() {
      return isDetailed;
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
