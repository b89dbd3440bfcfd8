package io.groundwork.controller.command.reinstall;

import java.util.List;
import java.util.stream.Stream;

/** Formats the part of a kickstart file that confines the installer to the system disk. */
final class Kickstart {
  private static final String CONFINED =
      """
      ignoredisk --only-use=%1$s
      clearpart --all --initlabel --drives=%1$s
      """;

  /** An installer without a limit would take all disks. */
  private static final String REFUSED =
      """
      # Replace this section by: ignoredisk --only-use=DISK
      %pre --erroronfail
      echo 'The system disk of this machine has no stable name.' >&2
      exit 1
      %end
      """;

  /** Kept keys of CentOS 7 are readable by a group whose id changes, and sshd then refuses them. */
  private static final String HOST_KEYS =
      """
      %post
      find /etc/ssh -name 'ssh_host_*_key' -exec chown root:root {} + -exec chmod 0600 {} +
      %end
      """;

  private Kickstart() {}

  static String of(HostSurvey survey) {
    StringBuilder text =
        new StringBuilder(
            "# Written by Groundwork for "
                + survey.host().name()
                + ". Use it in place of ignoredisk, clearpart and zerombr, before your own packages section.\n");
    survey
        .layout()
        .otherDisks()
        .forEach(disk -> text.append("# Keep ").append(disk.replaceAll("\\s", " ")).append('\n'));
    List<String> disks = survey.layout().systemDisks();
    text.append(
        survey.hasStableSystemDisk() ? CONFINED.formatted(String.join(",", disks)) : REFUSED);
    text.append(HOST_KEYS).append("%packages\n");
    Stream.of("lvm2", "mdadm")
        .filter(name ->
            survey.layout().fileSystems().stream().anyMatch(each -> each.packages().contains(name)))
        .forEach(name -> text.append(name).append('\n'));
    return text.append("%end\n").toString();
  }
}
