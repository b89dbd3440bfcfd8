package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings.Metadata;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.migration.ZooKeeperMigration;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.setting.SettingOverride;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.component.zookeeper.ZooKeeperListeners;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds where a cluster stands in a migration, or in a change of TLS, of dynamic_reconfig or of
 * ZooKeeper's members. The next stage needs a healthy cluster, so a recovery restores the present
 * one, and leaves the rest to install.
 */
public record PresentStage(PlanContext hosts) {
  private static final int LOG_MILLIS = 120_000;

  /** Checks whether the members have yet to reach the inventory's stage. */
  public boolean differs() {
    return changesEncryption()
        || migrates()
        || looksUnmigrated()
        || ZooKeeper.switchesDynamicReconfig(hosts)
        || !ZooKeeper.futureMembers(hosts).isEmpty();
  }

  /** Checks whether members were started with another encryption than the inventory's. */
  public boolean changesEncryption() {
    EncryptionStage wanted = SecuritySettings.wanted(hosts.inventory());
    EncryptionStage ensemble = ZooKeeperListeners.of(hosts).present();
    return KafkaListeners.of(hosts).present() != wanted
        || (ensemble != wanted && ensemble != ZooKeeperListeners.wantedBy(hosts.inventory()));
  }

  /**
   * Migrated disks keep ZooKeeper's meta.properties. On new systems without the controllers' data,
   * only the brokers' copies of the metadata show that the migration has happened.
   */
  private boolean looksUnmigrated() {
    MigrationState state = MigrationState.of(hosts);
    return state.wanted() == MetadataStage.KRAFT && state.hasZooKeeperBroker();
  }

  private boolean migrates() {
    return ZooKeeperMigration.of(hosts).isPresent()
        && ZooKeeperMigration.isPending(MigrationState.of(hosts));
  }

  /**
   * Returns the inventory whose kafka.metadata names the quorum that leads the brokers, and that
   * postpones ZooKeeper's future members.
   */
  public Inventory inventory(NodeQueries nodeQueries) throws UnreadableException {
    Inventory kept = hosts.inventory().keepingStages();
    if (migrates() && MigrationState.wanted(kept).usesZooKeeper()) {
      Metadata leading =
          areControllersLeading(nodeQueries) ? Metadata.MIGRATING : Metadata.ZOOKEEPER;
      for (Host host : hosts.inventory().with(Broker.NAME)) {
        kept = kept.with(SettingOverride.with(host, Broker.NAME, "metadata", leading));
      }
    }
    for (Host host : ZooKeeper.futureMembers(hosts)) {
      kept = kept.with(kept.hosts().getOrDefault(host.name(), host).without(ZooKeeper.NAME));
    }
    return kept;
  }

  /**
   * Controllers that have begun to leave must never lead again, whatever their logs say. Lost ones
   * look like those that have left: only ZooKeeper knows whether a broker has taken their place.
   */
  private boolean areControllersLeading(NodeQueries nodeQueries) throws UnreadableException {
    MigrationState state = MigrationState.of(hosts);
    if (state.hasKraftBroker() || awaitsHandOver()) {
      return state.hasKraftBroker();
    }
    for (CopyHolder each :
        reachable(new ControllerQuorum(hosts, Controllers.of(hosts).orElseThrow()))) {
      var query = new MigrationQuery.Log(each.logDirectory(), LOG_MILLIS);
      if (UnreadableException.expect(nodeQueries.ask(each.name(), query)).state() == State.COPIED) {
        return true;
      }
    }
    MetadataQuorum ensemble = EnsembleQuorum.of(hosts).orElse(null);
    if (ensemble == null) {
      return false;
    }
    List<SurvivingCopy> copies = new ArrayList<>();
    for (CopyHolder each : reachable(ensemble)) {
      var copy = UnreadableException.expect(nodeQueries.ask(each.name(), ensemble.query(each)));
      copies.add(SurvivingCopy.of(each, copy, List.of()));
    }
    return new QuorumSurvey(ensemble, copies)
        .newest()
        .filter(each -> each.copy().kafka().followsControllers())
        .isPresent();
  }

  private List<CopyHolder> reachable(MetadataQuorum quorum) {
    return quorum.members().stream().filter(each -> !hosts.isUnreachable(each.host())).toList();
  }

  /** Checks whether the controllers have stopped for the way back, and have yet to be retired. */
  public boolean awaitsHandOver() {
    MigrationState state = MigrationState.of(hosts);
    return state.isGoingBack() && state.isControllerDisabled();
  }

  /** Says what a recovery with that {@link #inventory} leaves to do. */
  public String sentence() {
    MigrationState state = MigrationState.of(hosts);
    return "The cluster is between two stages of a migration, of TLS, of dynamic_reconfig or of ZooKeeper's members; run install afterwards to finish that."
        + (state.wanted() == MetadataStage.KRAFT && state.hasMigratingController()
            ? " A rebuilt controller runs without ZooKeeper, which closes the way back for good."
            : "");
  }
}
