package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.agent.resource.Service.ServiceRestarted;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One thing that a node should have. {@link #observe} computes the drift and cannot write. {@link
 * #apply} runs only if there is drift, and must remove all of it, otherwise the resource is
 * reported as stuck. The types are records in this package, and their components are sent to the
 * agent.
 */
public sealed interface Resource
    permits Archive,
        BinaryFile,
        BinaryFile.Reverted,
        DataDisk,
        DiskReserve,
        DiskReserve.Released,
        SegmentsDeleted,
        OpenIndexesDeleted,
        StrayReplicasDeleted,
        Directory,
        EnabledUnit,
        ActiveTimer,
        KafkaMetaPropertiesV0,
        ZooKeeperMembership,
        ExistingDisk,
        Exports,
        NfsMountTable,
        NfsThreads,
        File,
        Firewall,
        FirewallPolicy,
        FileBackup,
        FoundState,
        FoundState.DirectoryRestored,
        FoundState.UnitRestored,
        FileCopy,
        FileCopy.Reverted,
        Group,
        HandBack,
        HostsFile,
        HugePages,
        JavaLink,
        JavaLink.Reverted,
        KernelModule,
        Link,
        Directory.Reverted,
        File.Reverted,
        HugePages.Reverted,
        Link.Reverted,
        KernelModule.Reverted,
        Packages.Reverted,
        ParentDirectory,
        ProgramLinks.Reverted,
        SeLinux.Reverted,
        SwapOff.Reverted,
        Sysctl.Reverted,
        Archive.Reverted,
        User.Reverted,
        ConditionalCommand,
        ConditionalCommand.Reverted,
        KafkaControllerRetired,
        KafkaResource,
        KafkaStorage,
        KafkaVoter,
        KeyStores,
        ClusterDns,
        ClusterFilesDeleted,
        ContainerImages,
        CopiedDataSetAside,
        EtcdDataSetAside,
        FilesSetAside,
        MetadataReplaced,
        MirrorAdminJar,
        HeldPackages,
        KubeadmUpgrade,
        KubeletUpgrade,
        KubernetesCertificates,
        KubernetesMember,
        KubernetesMember.Reverted,
        KubernetesNodeLabels,
        KubernetesObjects,
        KubernetesObjects.Reverted,
        KubernetesPassword,
        KubernetesSettings,
        HelmChart,
        HelmRelease,
        PulsarTokens,
        Packages,
        PodRoutes,
        ProgramFile,
        ProgramLinks,
        ServiceRestarted,
        RecordedData,
        Repository,
        RestoredUser,
        RuntimeChange,
        RuntimeChange.Tried,
        ServiceStopped,
        SeLinux,
        Service,
        ServiceDisabled,
        ZooKeeperSuperUser,
        SwapOff,
        Sysctl,
        Takeover,
        Takeover.Confirmed,
        Unit,
        User,
        ViewerLogin,
        ViewerLogin.Reverted {

  /** Returns the records that are resources. */
  static List<Class<?>> types() {
    return Stream.of(Resource.class, KafkaResource.class)
        .<Class<?>>flatMap(each -> Stream.of(each.getPermittedSubclasses()))
        .filter(Class::isRecord)
        .toList();
  }

  /** Returns type and name for people, for example {@code file /etc/kafka/server.properties}. */
  String id();

  /** Returns the differences between the node and this resource. */
  Drift observe(NodeView node) throws IOException;

  /** Returns the differences that remain right after {@link #apply}. */
  default Drift observeApplied(NodeView node) throws IOException {
    return observe(node);
  }

  /**
   * Returns the resources that revert this one on a reset. Each of them checks on the node whether
   * Groundwork installed what it finds. Empty for what cannot be told apart from the work of
   * others, such as disks.
   */
  default List<Resource> revert(RevertContext context) {
    return List.of();
  }

  /** Returns whether a reset leaves this in place and lists it. */
  default boolean isLeft(RevertContext context) {
    return revert(context).isEmpty();
  }

  /**
   * Returns whether other hosts use it while it runs. A reset reverts it everywhere before it goes
   * on.
   */
  default boolean servesOtherHosts() {
    return false;
  }

  /** Returns the directory below /var/lib/groundwork in which this type keeps records, or "". */
  default String records() {
    return "";
  }

  /** Returns the systemd unit that this is about, or "". */
  default String unit() {
    return "";
  }

  /** Returns the file that a service may read at its start, or "". */
  default String startupFile() {
    return "";
  }

  /** Returns what to look at on the node when applying this has failed. */
  default DiagnosisRequest diagnosis() {
    return unit().isEmpty()
        ? DiagnosisRequest.ofPaths(List.of(), List.of())
        : DiagnosisRequest.ofUnit(unit(), 0, List.of());
  }

  /**
   * Returns what a removal leaves on the node, each with its reason. Only types that revert others
   * return anything.
   */
  default List<String> leftovers(NodeView node) throws IOException {
    return List.of();
  }

  /** Returns whether it says who may get in, or do what. A plan shows such changes in full. */
  default boolean changesAccess() {
    return false;
  }

  /** Returns whether a change on another host, earlier in the same run, can make it drift. */
  default boolean followsOtherHosts() {
    return false;
  }

  /** Returns whether applying this resource needs the probe on the node. */
  default boolean needsProbe() {
    return false;
  }

  /** Returns whether it is applied even in a run that is stopping, to bring a service back. */
  default boolean isRecovery() {
    return false;
  }

  /** Removes the drift, atomically if possible. */
  void apply(Node node, Drift drift) throws IOException;

  /** A resource whose content is fetched with {@link Node#fetch} when it is applied. */
  interface FromArchive {

    /** Returns the file name of the archive, for messages. */
    String name();

    /** Returns the digest of the archive in lower-case hex. */
    String digest();

    /** Returns the size of the archive in bytes. */
    long size();
  }

  /**
   * A resource that can only be applied with short-lived credentials from another host. They are
   * requested right before, and only if there is drift.
   */
  interface NeedsCredentials {

    /** Returns the host that issues the credentials; empty if none are needed. */
    String issuer();

    /** Returns the query to that host. */
    NodeQuery<ClusterAnswer.Credentials> credentialsQuery();

    /** Returns the same resource with the credentials. */
    Resource withCredentials(Map<String, String> issued);
  }
}
