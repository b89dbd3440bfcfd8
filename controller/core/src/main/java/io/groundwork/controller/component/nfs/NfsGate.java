package io.groundwork.controller.component.nfs;

import io.groundwork.controller.component.Gate;
import org.jspecify.annotations.Nullable;

/** Common defaults for gates in which a client tests a server. */
interface NfsGate extends Gate {

  NfsRoute route();

  @Override
  default String component() {
    return NfsHosts.NAME;
  }

  /** Null, because the result depends on both the server and the client. */
  @Override
  default @Nullable String host() {
    return null;
  }

  /** Returns the exported directory, whose disk is included in a diagnosis. */
  String path();

  @Override
  default Suspect suspect() {
    return new Suspect(route().server().name(), NfsHosts.UNIT, NfsHosts.PORT, path());
  }
}
