package io.groundwork.agent.node;

import java.util.List;

/**
 * The state of a unit in systemd.
 *
 * @param load loaded, not-found, masked ...
 * @param active active, inactive, failed, activating ...
 * @param sub running, exited, dead, auto-restart ...
 * @param mainPid 0 if there is no main process
 * @param enabled UnitFileState: enabled, disabled, static ...; empty if there is no file
 * @param needReload whether the file on disk is newer than the version that systemd has loaded
 */
public record UnitState(
    String load, String active, String sub, int mainPid, String enabled, boolean needReload) {

  static final List<String> PROPERTIES =
      List.of("ActiveState", "SubState", "MainPID", "NeedDaemonReload");

  static UnitState of(UnitProperties shown) {
    return new UnitState(
        shown.get("LoadState"),
        shown.get("ActiveState"),
        shown.get("SubState"),
        shown.mainPid(),
        shown.fileState(),
        shown.get("NeedDaemonReload").equals("yes"));
  }
}
