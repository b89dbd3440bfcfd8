package io.groundwork.controller.session;

import io.groundwork.agent.facts.UnreadablePath;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.FailureException;
import io.groundwork.controller.report.FailureKind;
import io.groundwork.controller.report.Runbook;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown if a host cannot be connected, or its connection is lost. */
public class SessionException extends FailureException {

  private static final long serialVersionUID = 1L;
  private final String host;

  public SessionException(String host, String what, String why, String nextStep) {
    this(host, FailureKind.OTHER, what, why, nextStep, ExitCodes.UNREACHABLE);
  }

  public SessionException(String host, FailureKind kind, String why, String nextStep) {
    this(host, kind, kind.title(), why, nextStep, ExitCodes.UNREACHABLE);
  }

  /** Reports another failure as the reason why a host cannot be used. */
  public SessionException(String host, FailureException cause) {
    this(
        host,
        cause.failure().kind(),
        cause.what(),
        cause.why(),
        cause.nextStep(),
        cause.failure().exitCode());
  }

  SessionException(
      String host, FailureKind kind, String what, String why, String nextStep, int exitCode) {
    this(host, new Event.Failed(host, what, why, nextStep, exitCode, null, kind));
  }

  private SessionException(String host, Event.Failed failure) {
    super(failure);
    this.host = host;
  }

  public String host() {
    return host;
  }

  /** Returns the same failure for another host, which shares the bastion that has failed. */
  public SessionException forHost(String other) {
    return new SessionException(other, this);
  }

  /** Returns the same failure with another next step. */
  public SessionException withNextStep(String step) {
    return new SessionException(host, failure().withNextStep(step, null));
  }

  /** Checks whether the host may have counted a failed login. */
  public boolean isRefusedLogin() {
    return failure().kind() == FailureKind.LOGIN_REFUSED
        || failure().kind() == FailureKind.SUDO_PASSWORD;
  }

  /** Thrown if nothing answers at the address of a host, as while it boots. */
  public static class NoAnswerException extends SessionException {
    private static final long serialVersionUID = 1L;

    public NoAnswerException(String host, String what, String why, String nextStep) {
      super(host, what, why, nextStep);
    }
  }

  /** Thrown if a host answers, but one of its file systems does not work. */
  public static class DiskException extends SessionException {
    public static final String NEXT_STEP =
        "Check the disk or the mount with dmesg and findmnt on the host, and follow "
            + Runbook.DISK.page()
            + ".";

    private static final long serialVersionUID = 1L;

    private final transient @Nullable UnreadablePath path;

    public DiskException(String host, String what, String why) {
      super(host, FailureKind.DISK, what, why, NEXT_STEP, ExitCodes.UNREACHABLE);
      this.path = null;
    }

    public DiskException(String host, UnreadablePath path) {
      super(
          host,
          FailureKind.DISK,
          switch (path.cause()) {
            case DEAD -> FailureKind.DISK.title();
            case HANGING -> "a file system hangs";
            case TOO_LARGE -> "a file is too large";
            case INVALID_NAME, OTHER -> "a path cannot be read";
          },
          path.why(),
          switch (path.cause()) {
            case TOO_LARGE -> "Shorten the file or move it away, then run the command again.";
            case INVALID_NAME -> "Fix the cause, then run the command again.";
            case DEAD, HANGING, OTHER -> NEXT_STEP;
          },
          ExitCodes.UNREACHABLE);
      this.path = path;
    }

    /** Returns the path that cannot be read; empty if the failure is not that of one path. */
    public Optional<UnreadablePath> path() {
      return Optional.ofNullable(path);
    }
  }

  /**
   * Thrown if sshd or sudo has rejected a password. It is not sent again, so waiting is useless.
   */
  public static class RejectedPasswordException extends SessionException {
    private static final long serialVersionUID = 1L;

    public RejectedPasswordException(String host, FailureKind kind, String why, String nextStep) {
      super(host, kind, why, nextStep);
    }

    @Override
    public SessionException forHost(String other) {
      return new RejectedPasswordException(other, failure().kind(), why(), nextStep());
    }
  }

  /** Thrown if the key of an sshd is not trusted. No login was tried. */
  public static class HostKeyException extends SessionException {
    private static final long serialVersionUID = 1L;

    public HostKeyException(String host, FailureException cause) {
      super(host, cause);
    }

    @Override
    public SessionException forHost(String other) {
      return new HostKeyException(other, this);
    }
  }

  /** The reason why a run goes on without a machine that has the identity of another host. */
  public static class CopyException extends SessionException {
    private static final long serialVersionUID = 1L;

    public CopyException(String host, Event.Failed failure) {
      super(host, failure);
    }
  }

  /** Thrown if another run holds the lock of a node. The message names that run. */
  public static class LockHeldException extends SessionException {
    private static final long serialVersionUID = 1L;

    public LockHeldException(String host, String holder) {
      super(
          host,
          FailureKind.OTHER,
          "locked",
          holder,
          "Wait until that run has ended, or stop it. Then run the command again.",
          ExitCodes.FAILED);
    }
  }
}
