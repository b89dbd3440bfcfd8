package io.groundwork.agent.download;

import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.security.cert.CertPathBuilderException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Explains why a download failed. */
public enum HttpErrors {
  /** On the machine that runs Groundwork. */
  HERE("this machine", "add it to the system's CA certificates, or name its file in SSL_CERT_FILE"),
  /** On a host. */
  HOST("the host", "add it there with update-ca-certificates or update-ca-trust");

  private final String machine;
  private final String howToTrust;

  HttpErrors(String machine, String howToTrust) {
    this.machine = machine;
    this.howToTrust = howToTrust;
  }

  /** Returns the reason, without names of classes. */
  public String of(Throwable cause) {
    String said = String.valueOf(cause.getMessage());
    if (cause instanceof HttpRequests.Refused refused) {
      return refused.why();
    }
    if (cause instanceof HttpRequests.ProxyFailure) {
      return said + ": " + of(Objects.requireNonNull(cause.getCause()));
    }
    if (Stream.iterate(cause, Objects::nonNull, Throwable::getCause)
        .anyMatch(CertPathBuilderException.class::isInstance)) {
      return "the server's certificate is from a CA that "
          + machine
          + " does not trust; "
          + howToTrust;
    }
    if (cause instanceof UnknownHostException) {
      return "the name " + said + " cannot be resolved on " + machine;
    }
    if (cause instanceof ConnectException || cause instanceof NoRouteToHostException) {
      return "the connection failed: " + said;
    }
    if (cause instanceof SocketTimeoutException) {
      return "the server did not respond: " + said;
    }
    if (cause instanceof SSLException) {
      return "the TLS connection failed: " + said;
    }
    if (cause instanceof AccessDeniedException denied) {
      return "cannot write to " + denied.getFile() + ": permission denied";
    }
    if (cause instanceof FileSystemException file && file.getReason() != null) {
      return "cannot write to " + file.getFile() + ": " + file.getReason();
    }
    return "the download failed: " + said;
  }
}
