package io.groundwork.controller.platform;

/** The advice for hosts on which fapolicyd allows only the files of packages. */
public final class Fapolicyd {
  /** The number puts the rules before fapolicyd's own ones that deny libraries and programs. */
  public static final String NEXT_STEP =
      "Allow Groundwork's directories: write the line 'allow perm=any all : dir=DIRECTORY/' to"
          + " /etc/fapolicyd/rules.d/35-groundwork.rules for each of /var/lib/groundwork,"
          + " the directories in /opt (jdk, kafka, zookeeper, groundwork, …) and in"
          + " /var/cache (kafka, kafka-controller, zookeeper). Then run: fagenrules --load &&"
          + " systemctl restart fapolicyd";

  private Fapolicyd() {}
}
