package io.groundwork.controller.component.security;

import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * The numbers from which an account's password or certificate is computed. They only move forward,
 * so none is computed again once it was retired, unless the operator reinstates it.
 *
 * @param deletions how often an account of this name was deleted or reinstated
 * @param renewal the highest since the last deletion; 0 while there is no such account
 * @param reinstated the earlier numbers whose password is valid in place of these; usually null
 * @param former the numbers of the password that was retired last, if it can be reinstated
 */
record AccountRenewal(
    int deletions,
    int renewal,
    @Nullable AccountRenewal reinstated,
    @Nullable AccountRenewal former) {

  static final AccountRenewal NONE = new AccountRenewal(0, 0);

  private static final Comparator<AccountRenewal> ORDER =
      Comparator.comparingInt(AccountRenewal::deletions).thenComparingInt(AccountRenewal::renewal);

  AccountRenewal(int deletions, int renewal) {
    this(deletions, renewal, null, null);
  }

  boolean exists() {
    return renewal > 0;
  }

  /** Returns the numbers once an inventory with this renewal is installed. */
  AccountRenewal atLeast(int listed) {
    return listed <= renewal ? this : new AccountRenewal(deletions, listed, null, lastValid());
  }

  AccountRenewal deleted() {
    return new AccountRenewal(deletions + 1, 0, null, lastValid());
  }

  private @Nullable AccountRenewal lastValid() {
    if (!exists()) {
      return former;
    }
    return reinstated != null ? reinstated : new AccountRenewal(deletions, renewal);
  }

  /**
   * Returns the numbers with which the password that was retired last is valid again; the same if
   * there is none, or it is valid already. They are new ones, so that they win against a host that
   * was away, and so that the next renewal gives an unused password.
   *
   * @param listed the inventory's renewal. It stands in where version 1.3.0 has recorded no former
   *     one
   */
  AccountRenewal reinstate(int listed) {
    if (reinstated != null || (former == null && deletions == 0 && listed >= renewal)) {
      return this;
    }
    AccountRenewal back =
        former != null
            ? former
            : new AccountRenewal(listed < renewal ? deletions : deletions - 1, listed);
    return new AccountRenewal(deletions + 1, Math.max(listed, back.renewal), back, null);
  }

  AccountRenewal withoutFormer() {
    return new AccountRenewal(deletions, renewal, reinstated, null);
  }

  AccountRenewal orLater(AccountRenewal other) {
    return ORDER.compare(this, other) < 0 ? other : this;
  }

  /** Returns what enters the computation. Without deletions, it is what version 1.2.0 used. */
  String text() {
    if (reinstated != null) {
      return reinstated.text();
    }
    return renewal + (deletions == 0 ? "" : " after deletion " + deletions);
  }
}
