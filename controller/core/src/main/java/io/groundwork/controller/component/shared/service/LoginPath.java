package io.groundwork.controller.component.shared.service;

import io.groundwork.agent.resource.File;

/**
 * Adds the programs installed in /opt to the PATH of users who log in to a node. Apache's scripts
 * take java from JAVA_HOME, else from PATH. The directories are appended to PATH, by a file that is
 * read after others because of its name, so any java that was already on the node takes precedence.
 */
public final class LoginPath {

  private LoginPath() {}

  /**
   * Returns the file for the login shells.
   *
   * @param name the directory below /opt, as {@link ProgramDirectory} chooses it
   */
  public static File of(String name) {
    String programs = "/opt/" + name + "/current/bin";
    String text =
        """
        # Written by Groundwork; its next run undoes what is changed here.
        # At the end: programs of the same name elsewhere come first.
        case ":$PATH:" in
          *:%1$s:*) ;;
          *) PATH=$PATH:%1$s ;;
        esac
        """;
    String path =
        "/etc/profile.d/zz-groundwork-" + name.replace(ProgramDirectory.ASIDE, "") + ".sh";
    return new File(path, text.formatted(programs), "root", "root", "0644", false);
  }
}
