package io.groundwork.agent.viewer;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.mirror.ClusterLogin;
import io.groundwork.agent.mirror.MirrorRoute;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.FormerMembers;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.MemberLogin;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NfsMountStates;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ProcessHealth;
import io.groundwork.agent.query.ProcessWork;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.query.ViewerScope.Part;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The closed list of the queries that a viewer may send, each with the condition on its arguments.
 * The names of topics and groups and the ids of brokers are free.
 */
record ViewerQueries(ViewerScope scope, SeenNames seen) {
  private static final Pattern SERVER =
      Pattern.compile("(?:SSL://|login:[\\w-]+://)?(?:\\[([\\w:.]+)]|([\\w.-]+)):([0-9]{1,5})");
  private static final List<String> ZNODES =
      List.of("/brokers/ids", "/controller", ViewerAnswers.BROKER_SETTINGS);
  private static final int LONGEST_MILLIS = 600_000;

  /** Each target of a query, and each mount, takes a thread. */
  private static final int MOST_AT_ONCE = 256;

  private static final String NAME = "\\w[\\w.-]*";
  private static final String KINDS =
      "(node|pod|statefulset|deployment|daemonset|secret)s?|networkpolicies";

  /** No data of a Secret, and no variable of a container. {@link ViewerAnswers} hides more. */
  private static final Pattern COLUMN =
      Pattern.compile(
          """
          \\.kind | \\.apiVersion | \\.status
          | \\.metadata\\.(name|namespace|uid|generation|(creation|deletion)Timestamp)
          | \\.metadata\\.labels\\.(component|name|version|status|groundwork)
          | \\.metadata\\.annotations\\.(helm\\\\.sh/hook|deprecated\\\\.daemonset\\\\.template\\\\.generation)
          | \\.spec\\.(nodeName|taints|replicas|selector\\.matchLabels|updateStrategy|podManagementPolicy)
          | \\.spec\\.(secretName|target\\.name|containers\\[0]\\.name)
          | \\.spec\\.containers\\[\\*]\\.ports\\[\\?\\(@\\.name=="[\\w-]+"\\)]\\.containerPort
          | \\.status\\.(phase|podIP|hostIP|nodeInfo\\.kubeletVersion)
          | \\.status\\.containerStatuses\\[\\*]\\.state\\.waiting\\.reason
          | \\.status\\.conditions\\[\\?\\(@\\.type=="Ready"\\)]\\.(status|message)
          """,
          Pattern.COMMENTS);

  /** Returns the query that the host executes for that of a viewer; empty if it is refused. */
  Optional<NodeQuery<?>> admit(NodeQuery<?> query) {
    if (query.timeoutMillis() > LONGEST_MILLIS || query.timeoutMillis() <= 0) {
      return Optional.empty();
    }
    if (query instanceof MirrorQuery<?> ofMirror && !isOfMember(ofMirror)) {
      return withLogins(ofMirror);
    }
    boolean isListed =
        query instanceof MirrorQuery<?>
            || isAboutHost(query)
            || isAboutFiles(query)
            || isAboutKafka(query)
            || isAboutOtherServices(query)
            || isAboutKubernetes(query);
    return isListed ? Optional.of(query) : Optional.empty();
  }

  private boolean isAboutHost(NodeQuery<?> query) {
    if (query instanceof NodeQuery.UnitWork q) {
      return scope.has(Part.UNIT, q.unit());
    } else if (query instanceof ProcessHealth.Query q) {
      return scope.has(Part.UNIT, q.unit());
    } else if (query instanceof ProcessWork.Query q) {
      return scope.has(Part.UNIT, q.unit());
    } else if (query instanceof ServiceQuery.UnitThreads q) {
      return scope.has(Part.UNIT, q.unit());
    } else if (query instanceof ServiceQuery.ThreadNames q) {
      return seen.processes.contains(q.pid());
    } else if (query instanceof FormerMembers.Query q) {
      return scope.takeovers().containsAll(q.targets());
    } else if (query instanceof NodeQuery.Output q) {
      return scope.has(Part.COMMAND, ViewerScope.command(q.command()));
    } else if (query instanceof NodeQuery.Connect q) {
      return isEndpoint(q.host(), q.port());
    } else if (query instanceof PortResults.Query q) {
      return q.targets().size() <= MOST_AT_ONCE
          && q.targets().stream().allMatch(each -> isEndpoint(each.address(), each.port()));
    } else if (query instanceof NodeQuery.AdmittedSources q) {
      return q.ports().stream().allMatch(port -> isEndpoint(q.address(), port))
          && scope.has(Part.ADDRESS, q.address());
    }
    return query instanceof NodeQuery.Clock || query instanceof NodeQuery.Slowness;
  }

  private boolean isAboutFiles(NodeQuery<?> query) {
    if (query instanceof NodeQuery.DiskUsage q) {
      return arePaths(q.directories());
    } else if (query instanceof NodeQuery.Names q) {
      return arePaths(q.directories());
    } else if (query instanceof NfsMountStates.Query q) {
      return seen.nfsMounts.containsAll(q.paths()) && q.paths().size() <= seen.nfsMounts.size();
    } else if (query instanceof ServiceQuery.FileAge q) {
      return arePaths(List.of(q.path().replaceFirst("/\\w[\\w.-]*/partition\\.metadata$", "")));
    } else if (query instanceof ServiceQuery.Log q) {
      return (scope.has(Part.LOG, q.path()) || seen.logs.contains(q.path()))
          && scope.all(Part.PHRASE).containsAll(q.texts());
    } else if (query instanceof DamagedFiles.Query q) {
      return scope.has(Part.UNIT, q.unit())
          && scope.all(Part.DATA).containsAll(q.directories())
          && q.segments() == DamagedFiles.Segments.NONE;
    } else if (query instanceof NodeQuery.UnservedReplicas q) {
      return scope.all(Part.DATA).containsAll(q.directories())
          && q.directories().containsAll(q.idle());
    } else if (query instanceof KafkaQuery.StoredTopics q) {
      return scope.has(Part.DATA, q.directory());
    } else if (query instanceof MigrationQuery.Log q) {
      return scope.has(Part.DATA, q.directory());
    }
    return false;
  }

  private boolean isAboutKafka(NodeQuery<?> query) {
    if (query instanceof KafkaQuery.Partitions q) {
      return isSource(q.source());
    } else if (query instanceof KafkaQuery.Assignments q) {
      return isSource(q.source());
    } else if (query instanceof KafkaQuery.Registry q) {
      return areServers(q.brokers());
    } else if (query instanceof KafkaQuery.Quorum q) {
      return areServers(q.controllers());
    } else if (query instanceof KafkaQuery.StaticQuorum q) {
      return areServers(q.controllers());
    } else if (query instanceof KafkaQuery.Reassignments q) {
      return areServers(q.brokers());
    } else if (query instanceof KafkaQuery.Groups q) {
      return areServers(q.brokers());
    } else if (query instanceof KafkaQuery.Members q) {
      return areServers(q.brokers());
    } else if (query instanceof KafkaQuery.ClusterSettings q) {
      return areServers(q.brokers());
    } else if (query instanceof KafkaQuery.Settings q) {
      return areServers(q.servers());
    } else if (query instanceof KafkaQuery.OfflineDirectories q) {
      return areServers(q.servers());
    } else if (query instanceof KafkaQuery.Layout q) {
      return areServers(String.join(",", q.brokers().values()));
    } else if (query instanceof KafkaQuery.Accounts q) {
      // With passwords, it would be a way to guess them.
      return areServers(q.brokers()) && q.logins().isEmpty() && q.passwords().isEmpty();
    } else if (query instanceof TopicQuery.Describe q) {
      return areServers(q.brokers());
    } else if (query instanceof TopicQuery.Measure q) {
      return areServers(q.brokers());
    } else if (query instanceof TopicQuery.Usage q) {
      return areServers(q.brokers());
    } else if (query instanceof TopicQuery.Leaders q) {
      return areServers(q.brokers());
    } else if (query instanceof TopicQuery.ReadRemote q) {
      return areServers(q.brokers());
    }
    return false;
  }

  private boolean isAboutOtherServices(NodeQuery<?> query) {
    if (query instanceof NodeQuery.Srvr q) {
      return isEndpoint(q.host(), q.port());
    } else if (query instanceof NodeQuery.ZkTree q) {
      return areServers(q.connect())
          && q.roots().stream().allMatch(this::isZnode)
          && q.depth() <= 1;
    } else if (query instanceof MigrationQuery.Znodes q) {
      return areServers(q.connect()) && scope.has(Part.CHROOT, q.chroot());
    } else if (query instanceof ConnectQuery.Connectors q) {
      return isWorker(q.worker());
    } else if (query instanceof ConnectQuery.Plugins q) {
      return isWorker(q.worker());
    } else if (query instanceof NodeQuery.Metric q) {
      return seen.podAddresses.contains(q.host()) && q.name().equals("bookie_SERVER_STATUS");
    } else if (query instanceof NodeQuery.HttpStatus q) {
      return seen.podAddresses.contains(q.host()) && q.path().equals("/admin/v2/clusters");
    }
    return false;
  }

  private boolean isAboutKubernetes(NodeQuery<?> query) {
    if (query instanceof KubernetesQuery.Objects q) {
      return q.kind().matches(KINDS) && areColumns(q.columns());
    } else if (query instanceof KubernetesQuery.ObjectsOfFiles q) {
      return scope.all(Part.MANIFESTS).contains(q.directory().replaceFirst("/" + NAME + "$", ""))
          && areColumns(q.columns());
    } else if (query instanceof KubernetesQuery.ObjectsOfRelease q) {
      return q.release().matches(NAME) && q.namespace().matches(NAME) && areColumns(q.columns());
    } else if (query instanceof KubernetesQuery.HelmEnded q) {
      return q.release().matches(NAME);
    } else if (query instanceof KubernetesQuery.Read q) {
      // It shows only whether the kubelet answers.
      return q.path()
          .matches(
              "/api/v1/namespaces/kube-system/pods/"
                  + NAME
                  + "/log\\?tailLines=1&container=[\\w-]+");
    }
    return query instanceof KubernetesQuery.Images;
  }

  private static boolean areColumns(List<String> columns) {
    return !columns.isEmpty() && columns.stream().allMatch(COLUMN.asMatchPredicate());
  }

  /** Checks for a question to this cluster, which the probe asks with the host's own key. */
  private boolean isOfMember(MirrorQuery<?> query) {
    if (query instanceof MirrorQuery.ReadBlocks q) {
      return areServers(q.brokers());
    } else if (query instanceof MirrorQuery.ReadTarget q) {
      return isMember(q.target());
    } else if (query instanceof MirrorQuery.ReadConfigs q) {
      return isMember(q.cluster());
    } else if (query instanceof MirrorQuery.ReadConnectors q) {
      return isMember(q.target())
          && scope.has(Part.CONFIG_TOPIC, q.topic())
          && scope.has(Part.LIBRARIES, q.libraries());
    }
    return false;
  }

  /** A viewer has no login of a mirror, so the host takes addresses and logins from its record. */
  private Optional<NodeQuery<?>> withLogins(MirrorQuery<?> query) {
    int millis = query.timeoutMillis();
    if (query instanceof MirrorQuery.ReadSource q) {
      return route(q.selection())
          .map(route -> new MirrorQuery.ReadSource(route.source(), q.selection(), millis));
    } else if (query instanceof MirrorQuery.ReadAcls q) {
      return route(q.selection())
          .map(route -> new MirrorQuery.ReadAcls(route.source(), q.selection(), millis));
    } else if (query instanceof MirrorQuery.ReadConfigs q) {
      return route(q.selection())
          .filter(route -> route.source().servers().equals(q.cluster().servers()))
          .map(route -> new MirrorQuery.ReadConfigs(route.source(), q.selection(), millis));
    } else if (query instanceof MirrorQuery.Compare q && isSite(q.site())) {
      return route(q.route().selection())
          .map(route -> new MirrorQuery.Compare(route, q.site(), q.topicIds(), millis));
    } else if (query instanceof MirrorQuery.ReadBacklog q && isSite(q.site())) {
      return route(q.route().selection())
          .map(route -> new MirrorQuery.ReadBacklog(route, q.site(), millis));
    }
    return Optional.empty();
  }

  private Optional<MirrorRoute> route(MirrorSelection selection) {
    return scope.mirrors().stream()
        .filter(each -> each.name().equals(selection.name()))
        .findFirst()
        .map(each -> new MirrorRoute(selection, each.source(), each.target()));
  }

  private boolean isSite(MirrorQuery.Site site) {
    return isWorker(site.worker()) && scope.has(Part.LIBRARIES, site.libraries());
  }

  /** A client's properties could name classes and files. */
  private boolean isMember(ClusterLogin login) {
    return login.properties().equals(Map.of()) && areServers(login.servers());
  }

  private boolean isWorker(RestEndpoint worker) {
    RestEndpoint.Certificate files = worker.certificate();
    return isRecorded(worker.host(), worker.port())
        && (files == null
            || scope.all(Part.PEM).containsAll(List.of(files.keyPath(), files.authorityPath())));
  }

  private boolean isSource(MetadataSource source) {
    return source.isZooKeeper()
        ? areServers(source.zookeeper())
            && scope.has(Part.CHROOT, source.chroot())
            && source.brokers().isEmpty()
        : areServers(source.brokers());
  }

  private boolean isZnode(String path) {
    return path.equals("/zookeeper/config")
        || scope.all(Part.CHROOT).stream()
            .anyMatch(chroot -> ZNODES.stream().anyMatch(each -> path.equals(chroot + each)));
  }

  /** The probe shows the host's login only to a marked address, which must not be a pod's. */
  private boolean areServers(String servers) {
    return Stream.of(servers.split(",", -1))
        .map(SERVER::matcher)
        .allMatch(each -> each.matches() && isServer(each, servers));
  }

  private boolean isServer(Matcher server, String all) {
    String address = server.group(server.group(1) == null ? 2 : 1);
    int port = Integer.parseInt(server.group(3));
    if (MemberLogin.listener(all) != null) {
      return scope.has(Part.LISTENER, address + " " + port);
    }
    return all.contains("://") ? isRecorded(address, port) : isEndpoint(address, port);
  }

  private boolean isEndpoint(String address, int port) {
    return isRecorded(address, port) || seen.podAddresses.contains(address);
  }

  private boolean isRecorded(String address, int port) {
    return (scope.has(Part.ADDRESS, address) || seen.nodeAddresses.contains(address))
        && scope.has(Part.PORT, String.valueOf(port));
  }

  private boolean arePaths(Collection<String> paths) {
    return paths.stream()
        .allMatch(path ->
            scope.has(Part.PATH, path)
                || scope.has(Part.DATA, path)
                || scope.facts().contains(new FactRequest.PathState(path)));
  }
}
