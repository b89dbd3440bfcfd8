package io.groundwork.controller.component.zookeeper;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.REFUSED;
import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.controller.component.shared.service.LogSettings;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of ZooKeeper in the inventory. */
public record ZooKeeperSettings(
    @Setting(doc = "ZooKeeper release, 3.5 to 3.10.", required = true)
        @OnChange(
            value = RESTART,
            of = "zookeeper",
            see = "docs/guides/upgrades.md#upgrade-zookeeper")
        Version version,
    @Setting(doc = "Apache's binary tarball: a path, or a file: or https: URL.", required = true)
        @OnChange(
            value = RESTART,
            of = "zookeeper",
            note = "Only if the content differs.",
            see = "docs/guides/inventory.md#archives-and-their-digests")
        String archive,
    @Setting(doc = "SHA-512 of the tarball, in hex.") @Nullable String sha512,
    @Setting(doc = "SHA-256 of the tarball, in hex.") @Nullable String sha256,
    @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download,
    @Setting(doc = "Java heap size, with the unit k, m or g.", value = "512m")
        @OnChange(
            value = RESTART,
            of = "zookeeper",
            note = "Refused if the machine cannot hold it.")
        Heap heap,
    @Setting(doc = "Additional JVM options, for example [-Xss1m].", value = "[]")
        @OnChange(
            value = RESTART,
            of = "zookeeper",
            note = "An option that Java does not know stops the run at the first member.")
        List<String> jvmOptions,
    @Setting(doc = LogSettings.DOC, value = "{}") LogSettings logging,
    @Setting(doc = "Port for clients.", value = "2181")
        @OnChange(
            value = RESTART,
            of = {"zookeeper", "kafka"},
            note = "For all members at once: refused while brokers run.",
            see = "docs/guides/changes.md#change-addresses-and-ports")
        int clientPort,
    @Setting(doc = "Port for connections of followers to the leader.", value = "2888")
        @OnChange(
            value = RESTART,
            of = "zookeeper",
            note =
                "For half of the members or more: refused while a member runs. With dynamic_reconfig: refused.",
            see = "docs/guides/changes.md#change-addresses-and-ports")
        int peerPort,
    @Setting(doc = "Port for leader election.", value = "3888")
        @OnChange(
            value = RESTART,
            of = "zookeeper",
            note =
                "For half of the members or more: refused while a member runs. With dynamic_reconfig: refused.",
            see = "docs/guides/changes.md#change-addresses-and-ports")
        int electionPort,
    @Setting(
            doc = "Directory for snapshots, transaction log and myid.",
            value = "/var/lib/zookeeper")
        @OnChange(
            value = RESTART,
            of = "zookeeper",
            note =
                "With three or more running members, each copies the data. Otherwise refused until you have moved the data. Refused if a dataLogDir would be left without its snapshots.",
            see = "docs/guides/changes.md#change-data-directories")
        String dataDir,
    @Setting(doc = "Additional lines of zoo.cfg, by name.", value = "{}")
        @OnChange(
            value = RESTART,
            of = "zookeeper",
            note =
                "dataLogDir added or changed back: refused until you have moved the log. Removed, or set to an empty directory: as for data_dir.")
        Map<String, String> properties,
    @Setting(
            doc =
                "Members that may be down although the ensemble has no majority without them, in an"
                    + " ensemble of one or two members.",
            value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "It never accepts a loss.",
            see = "docs/guides/changes.md#topics-without-a-spare-replica")
        List<String> unprotected,
    @Setting(
            doc =
                "Whether members join and leave without a restart of the others, with ZooKeeper's"
                    + " dynamic reconfiguration (3.6.4 or later). Switching this on or off restarts"
                    + " each member twice, one at a time.",
            value = "false")
        @OnChange(
            value = RESTART,
            of = "zookeeper",
            note = "Refused together with a change of the members.",
            see = "docs/guides/zookeeper.md")
        boolean dynamicReconfig,
    @Setting(
            doc =
                "Whether another installation made the ensemble, so that install may take over its members. adopt writes this.",
            value = "false")
        @OnChange(
            value = DEPENDS,
            note =
                "Set to true, it lets install take members over. Keep it in the file afterwards.",
            see = "docs/guides/adopt.md")
        boolean adopted,
    @Setting(
            doc =
                "Member id (myid): at most 255, unless the ensemble is adopted. Default: the id on the member's disk.",
            hostOnly = true,
            numberedFrom = 0,
            min = 1,
            max = 999_999_999)
        @OnChange(value = REFUSED, note = "Also with a new directory.")
        @Nullable Integer id)
    implements LogSettings.LoggedService {}
