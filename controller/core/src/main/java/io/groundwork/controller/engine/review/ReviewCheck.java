package io.groundwork.controller.engine.review;

import java.util.Set;

/** The checks of the review, in their order. {@link ChangingCommand} says who may skip one. */
public enum ReviewCheck {
  /** SSH has reached the machine that the inventory names. */
  MACHINE(Round.IDENTITY),
  /** The machine belongs to the inventory's cluster. */
  CLUSTER(Round.IDENTITY),
  /** What cannot be undone acts on the hosts, roles, ids and directories that are installed. */
  INSTALLED(Round.IDENTITY),
  /** No adopted cluster is still run by its former installation alone. */
  TAKEOVER_BEGUN(Round.IDENTITY),
  /** No take-over has stopped halfway. */
  TAKEOVER_FINISHED(Round.IDENTITY),
  /** No host that the run may change is between its old system and its new one. */
  REINSTALL_PENDING(Round.HOSTS),

  /** The processes of a former installation can be taken over, and have not come back. */
  FORMER_MEMBERS(Round.HOSTS),
  /** The machines fit the inventory: ids, ports, memory, disks. */
  REQUIREMENTS(Round.HOSTS),
  /** A quorum that the command needs runs, or can be started. */
  QUORUM(Round.HOSTS),
  /** The running clusters can follow the edits of the inventory. */
  EDITS(Round.HOSTS),
  /** The clusters have no members that the inventory lacks, and are ready for a migration. */
  MEMBERS(Round.HOSTS),
  /** No change of several stages is pending. */
  STAGES(Round.HOSTS),

  /** Nothing depends on what is uninstalled. */
  REMOVAL(Round.PLAN),
  /** No pod that stays loses its volume, and the question names who else loses storage. */
  DEPENDANTS(Round.PLAN),
  /** The nodes can carry out their take-overs. */
  TAKEOVERS(Round.PLAN),
  /** No data directory has lost its data, and no member starts without what the others rely on. */
  DATA(Round.PLAN),
  /** No service starts with files that differ from the inventory. */
  FILES(Round.PLAN),
  /** The components accept what the changes cost, such as messages. */
  CHANGES(Round.PLAN),
  /** {@code --only} leaves out no program that a service needs. */
  NEEDED_COMPONENTS(Round.PLAN),
  /** The hosts enforce the protection that the inventory states. */
  PROTECTION(Round.PLAN),
  /** The services find their classes when they start. */
  START(Round.PLAN),
  /** Names, clocks and connections work, and the hosts can get their packages and archives. */
  CONDITIONS(Round.PLAN),
  /** The restarts interrupt nothing, or the inventory accepts it. */
  AVAILABILITY(Round.PLAN),
  /** A machine in an unfinished round of reboots has the right time. */
  CLOCKS(Round.PLAN),
  /** Data are deleted only under the name that the hosts have recorded. */
  DELETION(Round.PLAN);

  /** What a check looks at. */
  enum Round {
    /** Whose machines SSH has reached. After an error here, all other advice would mislead. */
    IDENTITY,
    /** The facts and the running clusters. After an error here, nothing can be planned. */
    HOSTS,
    /** What the command is about to do. */
    PLAN
  }

  final Round round;

  ReviewCheck(Round round) {
    this.round = round;
  }

  /** Checks whether a command with these effects needs this check. */
  boolean concerns(Set<Effect> effects) {
    return switch (this) {
      case MACHINE, CLUSTER -> true;
      case REINSTALL_PENDING, FORMER_MEMBERS, REQUIREMENTS, START ->
          effects.contains(Effect.STARTS);
      case FILES, CLOCKS -> effects.contains(Effect.KEEPS_FILES);
      case AVAILABILITY -> effects.contains(Effect.RESTARTS);
      case DEPENDANTS -> effects.contains(Effect.STOPS);
      case EDITS, MEMBERS, STAGES, CONDITIONS -> effects.contains(Effect.EDITS);
      case TAKEOVERS, NEEDED_COMPONENTS, PROTECTION -> effects.contains(Effect.INSTALLS);
      case REMOVAL -> effects.contains(Effect.UNINSTALLS);
      case INSTALLED -> effects.contains(Effect.DELETES);
      case TAKEOVER_BEGUN, TAKEOVER_FINISHED ->
          effects.contains(Effect.STARTS) || effects.contains(Effect.STOPS);
      case QUORUM -> effects.contains(Effect.STARTS) || effects.contains(Effect.ASKS_CLUSTER);
      case DATA, CHANGES -> effects.contains(Effect.STARTS) || effects.contains(Effect.RESTARTS);
      // A start deletes what a shorter retention gives up.
      case DELETION -> effects.contains(Effect.STARTS) || effects.contains(Effect.DELETES);
    };
  }
}
