package io.groundwork.controller.command.reinstall;

import java.util.List;
import java.util.stream.Stream;

/** Formats the part of a kickstart file that confines the installer to the system disk. */
final class Kickstart {
  private static final String CONFINED =
      """
      ignoredisk --only-use=%1$s
      clearpart --all --initlabel --drives=%1$s
      bootloader --boot-drive=%2$s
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

  private Kickstart() {}

  static String of(HostSurvey survey) {
    StringBuilder text =
        new StringBuilder(
            "# Written by Groundwork for "
                + survey.host().name()
                + ". Use it in place of ignoredisk, clearpart, zerombr and bootloader.\n");
    survey
        .layout()
        .otherDisks()
        .forEach(disk -> text.append("# Keep ").append(disk.replaceAll("\\s", " ")).append('\n'));
    List<String> disks = survey.layout().systemDisks();
    text.append(
        survey.hasStableSystemDisk()
            ? CONFINED.formatted(String.join(",", disks), disks.get(0))
            : REFUSED);
    // A minimal installation lacks tar, which unpacks the agent.
    text.append("%packages\ntar\n");
    Stream.of("lvm2", "mdadm")
        .filter(
            name ->
                survey.layout().fileSystems().stream()
                    .anyMatch(each -> each.packages().contains(name)))
        .forEach(name -> text.append(name).append('\n'));
    return text.append("%end\n").toString();
  }
}
