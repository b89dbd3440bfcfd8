package io.groundwork.controller.engine.facts;

import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException.LockHeldException;
import java.util.Collection;
import java.util.Collections;
import java.util.Optional;

/**
 * Takes the locks of the hosts.
 *
 * <p>If two runs start at the same moment, each may get some of the locks, and both would be
 * refused. So the run that holds the lock of the alphabetically first host tries the others once
 * more. By then the other run has given up and released its locks. The node itself also waits some
 * seconds before it refuses a lock.
 */
final class HostLocks {
  private final String first;
  private final String lockOwner;
  private volatile boolean leads;

  /**
   * @param hosts names of all hosts whose locks are taken
   * @param lockOwner the run and its operator, shown to others who find a host locked
   */
  HostLocks(Collection<String> hosts, String lockOwner) {
    this.first = hosts.isEmpty() ? "" : Collections.min(hosts);
    this.lockOwner = lockOwner;
  }

  /**
   * Takes the lock of a host; see {@link Session#lock}.
   *
   * @throws LockHeldException if another run holds it
   */
  Optional<String> take(Session session) {
    Optional<String> whyUnwritable;
    try {
      whyUnwritable = session.lock(lockOwner);
    } catch (LockHeldException e) {
      if (!leads) {
        throw e;
      }
      whyUnwritable = session.lock(lockOwner);
    }
    if (session.host().equals(first)) {
      leads = true;
    }
    return whyUnwritable;
  }
}
