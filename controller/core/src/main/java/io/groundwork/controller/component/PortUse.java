package io.groundwork.controller.component;

/** Whether a service listens at a port that its settings reserve. */
public enum PortUse {
  /** It listens once the inventory is installed. */
  SERVING,
  /** The inventory closes it, but members were last started with it. */
  CLOSING,
  CLOSED;

  public static PortUse of(boolean isWanted, boolean isPresent) {
    return isWanted ? SERVING : isPresent ? CLOSING : CLOSED;
  }
}
