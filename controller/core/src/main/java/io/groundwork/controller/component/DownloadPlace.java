package io.groundwork.controller.component;

/** Who downloads an archive that has a URL: the values of the setting {@code download}. */
public enum DownloadPlace {
  /** The machine that runs Groundwork, which then sends it to each host. */
  HERE,
  /** Each host that needs it. */
  HOSTS;

  /** The documentation of the setting. */
  public static final String DOC =
      "Who downloads a URL. here: your machine, which sends it to the hosts; hosts: each host.";
}
