package io.groundwork.controller.command;

import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.ReviewCheck;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Says which command each check must refuse. It is written from what the commands do, so that a
 * wrong effect in {@code ChangingCommand} fails a test.
 */
final class ExpectedRefusals {
  /**
   * R: refused, whatever --only selects. S: refused only if --only selects the component in which
   * the situation lies, because the run leaves that one alone otherwise. A dot: not refused.
   */
  private static final String TABLE =
      """
      .                 install restart start stop reboot rebalance remove_host remove_dead_host remove_topic remove_connector restart_connector remove_mirror failover rebuild reset hand_back reinstall recover restore restore_etcd
      MACHINE           R       R       R     R    R      R         R           R                R            R                R                 R             R        R       R     R         R         R       R       R
      CLUSTER           R       R       R     R    R      R         R           R                R            R                R                 R             R        R       R     R         R         R       R       R
      INSTALLED         .       .       .     .    .      .         R           R                .            R                .                 R             .        R       R     R         R         R       .       R
      TAKEOVER_BEGUN    .       R       R     R    R      .         R           R                .            .                .                 .             .        R       .     .         R         R       .       .
      TAKEOVER_FINISHED .       R       R     R    R      .         R           R                .            .                .                 .             .        .       .     .         R         R       .       .
      REINSTALL_PENDING R       R       R     .    R      .         R           .                .            .                .                 .             .        R       .     .         .         R       .       .
      FORMER_MEMBERS    R       R       R     .    R      .         R           R                .            .                .                 .             .        .       .     .         R         .       .       .
      REQUIREMENTS      R       R       R     .    R      .         R           R                .            .                .                 .             .        R       .     .         R         R       .       .
      EDITS             R       .       .     .    .      .         R           R                .            .                .                 .             .        R       .     .         R         R       .       .
      MEMBERS           R       .       .     .    .      .         .           .                .            .                .                 .             .        .       .     .         R         .       .       .
      STAGES            .       .       .     .    .      .         R           R                .            .                .                 .             .        .       .     .         R         R       .       .
      REMOVAL           .       .       .     .    .      .         R           .                .            .                .                 .             .        .       S     S         .         .       .       .
      DEPENDANTS        .       .       .     R    R      .         R           R                .            .                .                 .             .        .       R     R         R         .       .       .
      TAKEOVERS         S       .       .     .    .      .         .           .                .            .                .                 .             .        .       .     .         .         .       .       .
      DATA              R       R       R     .    R      .         R           R                .            .                .                 .             .        .       .     S         R         .       .       .
      FILES             .       S       S     .    R      .         .           .                .            .                .                 .             .        .       .     .         R         .       .       .
      CHANGES           S       S       S     .    R      .         R           R                .            .                .                 .             .        R       .     S         R         .       .       .
      NEEDED_COMPONENTS R       .       .     .    .      .         .           .                .            .                .                 .             .        .       .     .         .         .       .       .
      PROTECTION        R       .       .     .    .      .         .           .                .            .                .                 .             .        .       .     .         .         .       .       .
      START             S       S       .     .    R      .         R           R                .            .                .                 .             .        R       .     .         R         .       .       .
      CONDITIONS        S       .       .     .    .      .         R           R                .            .                .                 .             .        R       .     .         R         .       .       .
      AVAILABILITY      R       R       .     .    R      .         R           R                .            .                .                 .             .        R       .     S         R         .       .       .
      CLOCKS            .       R       R     .    .      .         .           .                .            .                .                 .             .        .       .     .         .         .       .       .
      DELETION          S       S       S     .    R      .         R           R                R            R                .                 R             .        R       R     S         R         R       .       R
      """;

  private static final Map<String, String[]> ROWS =
      TABLE
          .lines()
          .map(line -> line.split(" +", -1))
          .collect(Collectors.toMap(row -> row[0], row -> row));

  private ExpectedRefusals() {}

  /**
   * @param isSelected whether the run includes the component in which the situation lies
   * @throws AssertionError if the table lacks the command or the check
   */
  static boolean isRefused(ChangingCommand command, ReviewCheck check, boolean isSelected) {
    int column = List.of(ROWS.get(".")).indexOf(command.name().toLowerCase(Locale.ROOT));
    if (column < 0 || !ROWS.containsKey(check.name())) {
      throw new AssertionError("the table has no cell for " + command + " and " + check);
    }
    String cell = ROWS.get(check.name())[column];
    return cell.equals("R") || (cell.equals("S") && isSelected);
  }
}
