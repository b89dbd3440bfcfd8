package io.groundwork.controller.ssh;

import io.groundwork.controller.session.SessionException.RejectedPasswordException;
import io.groundwork.inventory.Secret;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the passwords that each sshd and its sudo have rejected, because hardened systems lock
 * an account after three failures. The memory is the process's: one command also logs in for key
 * scans, uploads and confirmations.
 */
final class RejectedPasswords {
  static final RejectedPasswords SSH = new RejectedPasswords();
  static final RejectedPasswords SUDO = new RejectedPasswords();

  private final Map<Attempt, RejectedPasswordException> rejected = new ConcurrentHashMap<>();

  private record Attempt(SshTarget target, @Nullable Secret password) {
    Attempt {
      // All hosts behind a bastion share its account.
      target = target.forHost("");
    }
  }

  private RejectedPasswords() {}

  /** Throws the earlier rejection, if there was one. */
  void requireNotRejected(SshTarget target, @Nullable Secret password) {
    RejectedPasswordException earlier = rejected.get(new Attempt(target, password));
    if (earlier != null) {
      throw earlier.forHost(target.host());
    }
  }

  /** Remembers a failure if it is the rejection of the password. */
  void record(SshTarget target, @Nullable Secret password, RuntimeException failure) {
    if (failure instanceof RejectedPasswordException rejection) {
      rejected.put(new Attempt(target, password), rejection);
    }
  }
}
