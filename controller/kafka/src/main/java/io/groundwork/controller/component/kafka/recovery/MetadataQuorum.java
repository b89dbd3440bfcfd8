package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a recovery must know about the controllers, or about ZooKeeper's ensemble. */
public interface MetadataQuorum {

  /** Returns the quorums of the inventory whose ids are known, in the order in which they start. */
  static List<MetadataQuorum> of(PlanContext hosts) {
    List<MetadataQuorum> all = new ArrayList<>();
    EnsembleQuorum.of(hosts).ifPresent(all::add);
    if (MigrationState.wanted(hosts.inventory()).hasControllers()) {
      Controllers.of(hosts).ifPresent(found -> all.add(new ControllerQuorum(hosts, found)));
    }
    return all;
  }

  /** Returns the role that names it in messages. */
  String name();

  /** Returns its members in the inventory, also those that are gone. */
  List<CopyHolder> members();

  /** Returns the other processes with a copy, on the hosts that answer. */
  List<CopyHolder> observers();

  NodeQuery.ReadOnly<MetadataCopy> query(CopyHolder holder);

  boolean hasLeader(NodeQueries nodeQueries);

  /** Says where a copy ends, in the product's own terms. */
  String describe(LogEnd end);

  /** Returns why no member may start from a copy; null if they may. */
  @Nullable String problem(SurvivingCopy survivor);

  /** Returns the members that have a vote, according to a copy. */
  List<CopyHolder> voters(MetadataCopy newest);

  /** Checks whether a member with a usable copy has all else that its vote needs. */
  boolean canVote(SurvivingCopy member, MetadataCopy newest);

  /** Returns why the members of the inventory cannot be started from this copy. */
  Optional<Finding> obstacle(MetadataCopy newest);

  /** Returns the folders of a member that a copy replaces. */
  List<Part> folders(CopyHolder member);

  /** Returns the index of the folder to which a file of a copy belongs. */
  int folderOf(CopyHolder member, String fileName);

  /** Returns the file with a member's identity if it must be written, with its content. */
  Optional<Map.Entry<Part, String>> identity(CopyHolder member, MetadataCopy newest);

  /** Returns the files, by path, with which a member holds its first election after an epoch. */
  Map<String, String> epochFiles(CopyHolder member, MetadataCopy newest, int epoch);
}
