package io.groundwork.agent.platform;

/** The advice for hosts on which fapolicyd allows only the files of packages. */
public final class Fapolicyd {
  private Fapolicyd() {}

  /**
   * Returns the advice. The number of the file puts its rules before fapolicyd's own ones that deny
   * libraries and programs.
   *
   * @param services names the directories in /var/cache
   */
  public static String nextStep(String services) {
    return "Allow Groundwork's directories: write the line 'allow perm=any all : dir=DIRECTORY/' to"
        + " /etc/fapolicyd/rules.d/35-groundwork.rules for each of /var/lib/groundwork,"
        + " the directories in /opt (jdk, groundwork, each program) and in /var/cache ("
        + services
        + "). Then run: fagenrules --load && systemctl restart fapolicyd";
  }
}
