package io.groundwork.agent.condition;

import io.groundwork.agent.condition.Condition.Hardening;
import io.groundwork.agent.facts.ProcFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;

/** Finds security settings of a node that affect Groundwork. */
final class HardeningDetector {
  /** With a terminal, two processes of sudo stand between sshd and the agent. */
  private static final int ANCESTORS = 3;

  private final ProcFiles procFiles;

  HardeningDetector(ProcFiles procFiles) {
    this.procFiles = procFiles;
  }

  Hardening detect() {
    String pid = procFiles.text("/run/fapolicyd.pid");
    boolean runs =
        pid.matches("[0-9]+") && procFiles.text("/proc/" + pid + "/comm").equals("fapolicyd");
    return new Hardening(runs, sudoInputLog());
  }

  /**
   * Returns the file to which the sudo that started the agent writes its input. Its open files show
   * that, whichever rule of sudoers or LDAP has switched it on.
   */
  private String sudoInputLog() {
    String pid = "self";
    for (int i = 0; i < ANCESTORS; i++) {
      pid = parent(pid);
      String log = procFiles.text("/proc/" + pid + "/comm").equals("sudo") ? inputLog(pid) : "";
      if (!log.isEmpty()) {
        return log;
      }
    }
    return "";
  }

  private String parent(String pid) {
    for (String line : procFiles.lines("/proc/" + pid + "/status")) {
      if (line.startsWith("PPid:")) {
        return line.substring("PPid:".length()).strip();
      }
    }
    return "0";
  }

  private String inputLog(String pid) {
    File[] descriptors = procFiles.resolve("/proc/" + pid + "/fd").toFile().listFiles();
    for (File descriptor : descriptors == null ? new File[0] : descriptors) {
      try {
        String target = Files.readSymbolicLink(descriptor.toPath()).toString();
        if (target.endsWith("/stdin") || target.endsWith("/ttyin")) {
          return target.substring(0, target.lastIndexOf('/'));
        }
      } catch (IOException e) {
        // The file was closed meanwhile.
      }
    }
    return "";
  }
}
