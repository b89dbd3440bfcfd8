package io.groundwork.agent.resource.kubernetes;

import java.util.Locale;
import java.util.stream.Stream;

/** The states of a revision of a Helm release. */
public enum RevisionStatus {
  /** Helm's own state of this name, and any that a later helm adds. */
  UNKNOWN,
  DEPLOYED,
  UNINSTALLED,
  SUPERSEDED,
  FAILED,
  UNINSTALLING,
  PENDING_INSTALL,
  PENDING_UPGRADE,
  PENDING_ROLLBACK;

  static RevisionStatus of(String text) {
    return Stream.of(values()).filter(each -> each.text().equals(text)).findFirst().orElse(UNKNOWN);
  }

  /** Returns helm's name of this state, such as {@code pending-upgrade}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  boolean isPending() {
    return this == PENDING_INSTALL || this == PENDING_UPGRADE || this == PENDING_ROLLBACK;
  }
}
