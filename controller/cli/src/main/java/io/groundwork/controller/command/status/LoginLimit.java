package io.groundwork.controller.command.status;

import io.groundwork.controller.session.Connector;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.session.SessionException.RejectedPasswordException;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Does not repeat a login that SSH or sudo has refused, because three of them may lock the account.
 * A host that has accepted the login before gets one more attempt after a minute: while it boots,
 * it refuses all users but root. A rejected password is final.
 */
public final class LoginLimit implements Connector {
  private static final Duration BOOT = Duration.ofMinutes(1);

  private final Connector connector;
  private final LongSupplier nanos;
  private final Map<String, RefusedLogin> refused = new ConcurrentHashMap<>();

  /** The hosts whose last login has succeeded. */
  private final Set<String> accepting = ConcurrentHashMap.newKeySet();

  private record RefusedLogin(SessionException failure, long atNanos, boolean isFinal) {}

  public LoginLimit(Connector connector, LongSupplier nanos) {
    this.connector = connector;
    this.nanos = nanos;
  }

  @Override
  public Session open(Host host) {
    RefusedLogin last = refused.get(host.name());
    if (last != null && (last.isFinal() || nanos.getAsLong() - last.atNanos() < BOOT.toNanos())) {
      throw last.failure();
    }
    try {
      Session session = connector.open(host);
      refused.remove(host.name());
      accepting.add(host.name());
      return session;
    } catch (SessionException e) {
      if (!e.isRefusedLogin()) {
        throw e;
      }
      boolean isFinal = !accepting.remove(host.name()) || e instanceof RejectedPasswordException;
      String next = e.nextStep().strip() + (isFinal ? " Then start the command again." : "");
      SessionException failure = e.withNextStep(next);
      refused.put(host.name(), new RefusedLogin(failure, nanos.getAsLong(), isFinal));
      throw failure;
    }
  }
}
