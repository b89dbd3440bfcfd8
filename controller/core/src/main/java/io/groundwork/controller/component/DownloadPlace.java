package io.groundwork.controller.component;

import io.groundwork.inventory.OnChange;

/** Who downloads an archive that has a URL: the values of the setting {@code download}. */
@OnChange(value = OnChange.Effect.NO_RESTART, see = "docs/guides/downloads.md")
public enum DownloadPlace {
  /** The machine that runs Groundwork, which then sends it to each host. */
  HERE,
  /** Each host that needs it. */
  HOSTS;

  /** The documentation of the setting. */
  public static final String DOC =
      "Who downloads a URL. here: your machine, which sends it to the hosts; hosts: each host.";
}
