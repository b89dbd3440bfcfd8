package io.groundwork.controller.report.page;

/** Names the kinds of activities for readers. */
public final class WorkKindNames {
  private WorkKindNames() {}

  /** Returns one word, for a legend. */
  public static String word(String kind) {
    return switch (kind) {
      case "connect" -> "connect";
      case "look" -> "look";
      case "settle" -> "step";
      case "resource" -> "resource";
      case "transfer" -> "transfer";
      case "gate" -> "gate";
      case "wait" -> "waiting";
      case "prepare" -> "prepare";
      case "open" -> "not finished";
      default -> kind;
    };
  }

  /** Returns a phrase that describes a part of the run. */
  public static String words(String kind) {
    return switch (kind) {
      case "connect" -> "connecting";
      case "look" -> "checking the hosts";
      case "settle" -> "applying resources";
      case "transfer" -> "uploading and unpacking files";
      case "gate" -> "waiting for gates";
      case "prepare" -> "preparing";
      case "other" -> "other: startup, planning, shutdown";
      default -> kind;
    };
  }
}
