# The fields of KubeletConfiguration (v1beta1) and KubeProxyConfiguration (v1alpha1) in Kubernetes 1.37.
# Each has its fields, its possible values, or its type.
kubelet:
  address: any
  allowedUnsafeSysctls: any
  authentication:
    anonymous:
      enabled: boolean
    webhook:
      cacheTTL: any
      enabled: boolean
    x509:
      clientCAFile: any
  authorization:
    mode: [Webhook, AlwaysAllow]
    webhook:
      cacheAuthorizedTTL: any
      cacheUnauthorizedTTL: any
  cgroupDriver: any
  cgroupRoot: any
  cgroupsPerQOS: boolean
  clusterDNS: any
  clusterDomain: any
  configMapAndSecretChangeDetectionStrategy: [Get, Cache, Watch]
  containerLogMaxFiles: integer
  containerLogMaxSize: any
  containerLogMaxWorkers: integer
  containerLogMonitorInterval: any
  containerRuntimeEndpoint: any
  contentType: any
  cpuCFSQuota: boolean
  cpuCFSQuotaPeriod: any
  cpuManagerPolicy: [none, static]
  cpuManagerPolicyOptions: any
  cpuManagerReconcilePeriod: any
  crashLoopBackOff:
    maxContainerRestartPeriod: any
  defaultPodSysctls: any
  enableContentionProfiling: boolean
  enableControllerAttachDetach: boolean
  enableDebugFlagsHandler: boolean
  enableDebuggingHandlers: boolean
  enableProfilingHandler: boolean
  enableServer: boolean
  enableSystemLogHandler: boolean
  enableSystemLogQuery: boolean
  enforceNodeAllocatable: any
  eventBurst: integer
  eventRecordQPS: integer
  evictionHard: any
  evictionMaxPodGracePeriod: integer
  evictionMinimumReclaim: any
  evictionPressureTransitionPeriod: any
  evictionSoft: any
  evictionSoftGracePeriod: any
  failCgroupV1: boolean
  failSwapOn: boolean
  featureGates: any
  fileCheckFrequency: any
  hairpinMode: [promiscuous-bridge, hairpin-veth, none]
  healthzBindAddress: any
  healthzPort: integer
  httpCheckFrequency: any
  imageGCHighThresholdPercent: integer
  imageGCLowThresholdPercent: integer
  imageMaximumGCAge: any
  imageMinimumGCAge: any
  imagePullCredentialsVerificationPolicy: [NeverVerify, NeverVerifyPreloadedImages, NeverVerifyAllowlistedImages, AlwaysVerify]
  imageServiceEndpoint: any
  iptablesDropBit: integer
  iptablesMasqueradeBit: integer
  kernelMemcgNotification: boolean
  kubeAPIBurst: integer
  kubeAPIQPS: integer
  kubeReserved: any
  kubeReservedCgroup: any
  kubeletCgroups: any
  localStorageCapacityIsolation: boolean
  logging:
    flushFrequency: any
    format: [text, json]
    options:
      json: any
      text: any
    verbosity: integer
    vmodule: any
  makeIPTablesUtilChains: boolean
  maxOpenFiles: integer
  maxParallelImagePulls: integer
  maxPods: integer
  memoryManagerPolicy: [None, Static]
  memoryReservationPolicy: [None, TieredReservation]
  memorySwap:
    swapBehavior: [NoSwap, LimitedSwap, UnlimitedSwap]
  memoryThrottlingFactor: any
  mergeDefaultEvictionSettings: boolean
  nodeLeaseDurationSeconds: integer
  nodeStatusMaxImages: integer
  nodeStatusReportFrequency: any
  nodeStatusUpdateFrequency: any
  oomScoreAdj: integer
  podCIDR: any
  podLogsDir: any
  podPidsLimit: integer
  podsPerCore: integer
  port: integer
  preloadedImagesVerificationAllowlist: any
  protectKernelDefaults: boolean
  providerID: any
  qosReserved: any
  readOnlyPort: integer
  registerNode: boolean
  registerWithTaints: any
  registryBurst: integer
  registryPullQPS: integer
  reservedMemory: any
  reservedSystemCPUs: any
  resolvConf: any
  rotateCertificates: boolean
  runOnce: boolean
  runtimeRequestTimeout: any
  seccompDefault: boolean
  serializeImagePulls: boolean
  serverTLSBootstrap: boolean
  showHiddenMetricsForVersion: any
  shutdownGracePeriod: any
  shutdownGracePeriodByPodPriority: any
  shutdownGracePeriodCriticalPods: any
  singleProcessOOMKill: boolean
  staticPodPath: any
  staticPodURL: any
  staticPodURLHeader: any
  streamingConnectionIdleTimeout: any
  syncFrequency: any
  systemCgroups: any
  systemReserved: any
  systemReservedCgroup: any
  tlsCertFile: any
  tlsCipherSuites: any
  tlsCurvePreferences: any
  tlsMinVersion: any
  tlsPrivateKeyFile: any
  topologyManagerPolicy: [none, best-effort, restricted, single-numa-node]
  topologyManagerPolicyOptions: any
  topologyManagerScope: [container, pod]
  tracing:
    endpoint: any
    samplingRatePerMillion: integer
  userNamespaces:
    idsPerPod: integer
  volumePluginDir: any
  volumeStatsAggPeriod: any
proxy:
  bindAddress: any
  bindAddressHardFail: boolean
  clientConnection:
    acceptContentTypes: any
    burst: integer
    contentType: any
    kubeconfig: any
    qps: any
  clusterCIDR: any
  configSyncPeriod: any
  conntrack:
    maxPerCore: integer
    min: integer
    tcpBeLiberal: boolean
    tcpCloseWaitTimeout: any
    tcpEstablishedTimeout: any
    udpStreamTimeout: any
    udpTimeout: any
  detectLocal:
    bridgeInterface: any
    interfaceNamePrefix: any
  detectLocalMode: [ClusterCIDR, NodeCIDR, BridgeInterface, InterfaceNamePrefix]
  enableProfiling: boolean
  featureGates: any
  healthzBindAddress: any
  hostnameOverride: any
  iptables:
    localhostNodePorts: boolean
    masqueradeAll: boolean
    masqueradeBit: integer
    minSyncPeriod: any
    syncPeriod: any
  ipvs:
    excludeCIDRs: any
    minSyncPeriod: any
    scheduler: any
    strictARP: boolean
    syncPeriod: any
    tcpFinTimeout: any
    tcpTimeout: any
    udpTimeout: any
  logging:
    flushFrequency: any
    format: [text, json]
    options:
      json: any
      text: any
    verbosity: integer
    vmodule: any
  metricsBindAddress: any
  mode: [iptables, ipvs, nftables, userspace]
  nftables:
    masqueradeAll: boolean
    masqueradeBit: integer
    minSyncPeriod: any
    syncPeriod: any
  nodePortAddresses: any
  oomScoreAdj: integer
  portRange: any
  showHiddenMetricsForVersion: any
  windowsRunAsService: boolean
  winkernel:
    enableDSR: boolean
    forwardHealthCheckVip: boolean
    networkName: any
    rootHnsEndpointName: any
    sourceVip: any
