package io.groundwork.inventory;

/** Which of the operator's keys and secrets a run has. */
public enum KeyAccess {
  /** All of them: the run may issue certificates and passwords, or compare them. */
  ALL,
  /** The run writes no file of a service, so the folder of the certificate authority may lack. */
  WITHOUT_AUTHORITY,
  /** The run is a viewer's. It reads no key of the cluster, and secrets may be missing. */
  NONE
}
