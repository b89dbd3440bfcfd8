package io.groundwork.controller.explorer;

import java.io.IOException;
import java.util.List;

/** What the {@link Operator} can do and see. The checks throw a {@link Violation}. */
interface ExploredCluster {
  /** Runs Groundwork while no client is connected. */
  RunResult run(InventoryVersion inventory, String arguments) throws IOException;

  /** Runs a step's command under load, with its fault, and repairs the hardware afterwards. */
  RunResult runUnderLoad(InventoryVersion inventory, Step step)
      throws IOException, InterruptedException;

  /** Reads files, units and processes. */
  ClusterState hostState();

  /** Reads topics, ACLs and quotas. */
  ClusterState kafkaState();

  /** Checks messages and consumer offsets. Throws a KafkaException if Kafka does not answer. */
  void checkData();

  /** Writes and reads each partition as a new client. Throws a KafkaException if that fails. */
  void useEveryPartition();

  /** Checks logins, ACLs and the mirror against an inventory that this run has installed. */
  void checkClients(InventoryVersion inventory, RunResult install) throws IOException;

  /** Checks that consumers of these topics can continue in the standby. */
  void checkFailover(List<String> topics);

  /** Replaces the hosts by blank ones. */
  void erase() throws IOException;
}
