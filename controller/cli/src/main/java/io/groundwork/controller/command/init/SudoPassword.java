package io.groundwork.controller.command.init;

import org.jspecify.annotations.Nullable;

/** Where init or adopt gets the sudo password, and so the commands that follow it. */
public enum SudoPassword {
  NONE("", ""),
  ASKED("", " --ask-sudo-password"),
  FROM_ENVIRONMENT("sudo: {password: \"${env:SUDO_PASSWORD}\"}\n", "");

  private final String line;
  private final String option;

  SudoPassword(String line, String option) {
    this.line = line;
    this.option = option;
  }

  /**
   * @param variable the value of SUDO_PASSWORD; null if it is not set
   */
  public static SudoPassword of(boolean isAsked, @Nullable String variable) {
    if (isAsked) {
      return ASKED;
    }
    return variable == null || variable.isEmpty() ? NONE : FROM_ENVIRONMENT;
  }

  /** Returns the line for an inventory, if it needs one. */
  public String line() {
    return line;
  }

  /** Returns what a command that connects needs, after a space. */
  public String option() {
    return option;
  }
}
