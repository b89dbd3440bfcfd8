package io.groundwork.controller.ssh;

import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.ssh.SshConnection.SshOptions;
import io.groundwork.inventory.Host.Ssh.HostKeys;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one connection to each bastion for all hosts behind it: by default an sshd starts to drop
 * connections when ten clients are logging in. The connection is closed when its last host is.
 */
final class SharedBastions {
  private final BiFunction<SshTarget, SshOptions, SshConnection> login;
  private final Map<Key, Shared> shared = new HashMap<>();

  SharedBastions(BiFunction<SshTarget, SshOptions, SshConnection> login) {
    this.login = login;
  }

  /** Hosts share a connection only if each would log in and check the bastion in the same way. */
  private record Key(SshTarget bastion, HostKeys policy, Path knownHosts) {}

  /** One host's use of a connection to a bastion. */
  record Lease(SshConnection connection, Runnable release) {}

  /**
   * Returns the connection to a bastion, and logs in if there is none. Hosts that wait for the same
   * login also share its failure, so that a wrong password is not tried for each of them.
   *
   * @throws SessionException for the host of the target, if the login fails
   */
  Lease lease(SshTarget bastion, SshOptions options) {
    Key key = new Key(bastion.forHost(""), options.policy(), options.knownHosts().file());
    Shared entry = join(key);
    AtomicBoolean released = new AtomicBoolean();
    Runnable release =
        () -> {
          if (!released.getAndSet(true)) {
            leave(key, entry);
          }
        };
    try {
      return new Lease(entry.connect(bastion, options), release);
    } catch (RuntimeException e) {
      release.run();
      throw e;
    }
  }

  private synchronized Shared join(Key key) {
    Shared entry = shared.get(key);
    if (entry == null || entry.isBroken()) {
      entry = new Shared();
      shared.put(key, entry);
    }
    entry.users++;
    return entry;
  }

  private void leave(Key key, Shared entry) {
    synchronized (this) {
      if (--entry.users > 0) {
        return;
      }
      shared.remove(key, entry);
    }
    SshConnection connection = entry.connection;
    if (connection != null) {
      connection.close();
    }
  }

  private final class Shared {
    private int users;
    private volatile @Nullable SshConnection connection;
    private volatile @Nullable SessionException failure;

    synchronized SshConnection connect(SshTarget bastion, SshOptions options) {
      SessionException earlier = failure;
      if (earlier != null) {
        throw earlier.forHost(bastion.host());
      }
      SshConnection open = connection;
      if (open == null) {
        try {
          open = login.apply(bastion, options);
        } catch (SessionException e) {
          failure = e;
          throw e;
        }
        connection = open;
      }
      return open;
    }

    boolean isBroken() {
      SshConnection open = connection;
      return open != null && !open.isAlive();
    }
  }
}
