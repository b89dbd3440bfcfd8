package io.groundwork.agent.download;

import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Gives the password only to the proxy, and only once: Java would repeat a wrong one twenty times,
 * which locks accounts.
 */
public final class ProxyLogin extends Authenticator {
  private final PasswordAuthentication login;
  private final AtomicBoolean given = new AtomicBoolean();

  ProxyLogin(BasicLogin login) {
    this.login = new PasswordAuthentication(login.user(), login.password().toCharArray());
  }

  /**
   * Lets Java send a password to a proxy for https, which it does not by default. Call it when the
   * process starts: Java reads the setting only once, at the first HTTP request of any kind.
   */
  public static void allowForHttps() {
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
  }

  @Override
  protected @Nullable PasswordAuthentication getPasswordAuthentication() {
    return getRequestorType() == RequestorType.PROXY && !given.getAndSet(true) ? login : null;
  }
}
