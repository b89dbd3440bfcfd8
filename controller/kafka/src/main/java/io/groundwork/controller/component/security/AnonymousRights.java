package io.groundwork.controller.component.security;

import io.groundwork.inventory.Inventory;

/** What brokers and controllers with an authorizer let clients without a login do. */
public enum AnonymousRights {
  /** They are super users. Members need that as long as one of them connects without TLS. */
  ALL,

  /** Their ACLs decide: those of security.anonymous, or else the default ones. */
  LISTED;

  public static final String SUPER_USERS = "super.users";

  /** Returns what the inventory asks for. */
  public static AnonymousRights of(Inventory inventory) {
    return SecuritySettings.wanted(inventory) == EncryptionStage.PREFERRED ? LISTED : ALL;
  }

  /** Returns the value of {@link #SUPER_USERS}. */
  public String superUsers() {
    return "User:" + HostIdentity.MEMBERS + (this == ALL ? ";User:" + AnonymousSettings.USER : "");
  }
}
