package io.groundwork.controller.component.security;

import java.util.Comparator;

/**
 * The numbers from which an account's password or certificate is computed. They only move forward,
 * so none is computed again once it was retired.
 *
 * @param deletions how often an account of this name was deleted
 * @param renewal the highest since the last deletion; 0 while there is no such account
 */
record AccountRenewal(int deletions, int renewal) {

  static final AccountRenewal NONE = new AccountRenewal(0, 0);

  private static final Comparator<AccountRenewal> ORDER =
      Comparator.comparingInt(AccountRenewal::deletions).thenComparingInt(AccountRenewal::renewal);

  boolean exists() {
    return renewal > 0;
  }

  /** Returns the numbers once an inventory with this renewal is installed. */
  AccountRenewal atLeast(int listed) {
    return new AccountRenewal(deletions, Math.max(renewal, listed));
  }

  AccountRenewal deleted() {
    return new AccountRenewal(deletions + 1, 0);
  }

  AccountRenewal orLater(AccountRenewal other) {
    return ORDER.compare(this, other) < 0 ? other : this;
  }

  /** Returns what enters the computation. Without deletions, it is what version 1.2.0 used. */
  String text() {
    return renewal + (deletions == 0 ? "" : " after deletion " + deletions);
  }
}
