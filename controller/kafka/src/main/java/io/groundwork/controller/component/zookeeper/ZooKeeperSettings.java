package io.groundwork.controller.component.zookeeper;

import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of ZooKeeper in the inventory. */
public record ZooKeeperSettings(
    @Setting(doc = "ZooKeeper release, 3.5 to 3.10.", required = true) Version version,
    @Setting(doc = "Apache's binary tarball: a path, or a file: or https: URL.", required = true)
        String archive,
    @Setting(doc = "SHA-512 of the tarball, in hex.") @Nullable String sha512,
    @Setting(doc = "SHA-256 of the tarball, in hex.") @Nullable String sha256,
    @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download,
    @Setting(doc = "Java heap size, with the unit k, m or g.", value = "512m") Heap heap,
    @Setting(doc = "Additional JVM options, for example [-Xss1m].", value = "[]")
        List<String> jvmOptions,
    @Setting(doc = "Port for clients.", value = "2181") int clientPort,
    @Setting(doc = "Port for connections of followers to the leader.", value = "2888") int peerPort,
    @Setting(doc = "Port for leader election.", value = "3888") int electionPort,
    @Setting(
            doc = "Directory for snapshots, transaction log and myid.",
            value = "/var/lib/zookeeper")
        String dataDir,
    @Setting(doc = "Additional lines of zoo.cfg, by name.", value = "{}")
        Map<String, String> properties,
    @Setting(
            doc =
                "Members that may be down although the ensemble has no majority without them, in an"
                    + " ensemble of one or two members.",
            value = "[]")
        List<String> unprotected,
    @Setting(
            doc =
                "Whether members join and leave without a restart of the others, with ZooKeeper's"
                    + " dynamic reconfiguration (3.6.4 or later). Switching this on or off restarts"
                    + " each member twice, one at a time.",
            value = "false")
        boolean dynamicReconfig,
    @Setting(
            doc =
                "Whether another installation made the ensemble, so that install may take over its members. adopt writes this.",
            value = "false")
        boolean adopted,
    @Setting(
            doc = "Member id (myid), 1 to 255. Default: the id on the member's disk.",
            hostOnly = true,
            numberedFrom = 0,
            min = 1,
            max = 255)
        @Nullable Integer id) {}
