package io.groundwork.controller.component.security;

import java.io.IOException;

/**
 * The keys that the hosts of a cluster have at one time. Each generation has an authority of its
 * own, so members can refuse all of its keys by no longer trusting that authority.
 *
 * @param number rises whenever keys are retired
 * @param renewal the highest security.renewal of the hosts when the generation began
 */
record KeyGeneration(int number, int renewal) {

  /** The keys of clusters that version 1.0.0 installed: the cluster's authority signs them. */
  static final KeyGeneration DIRECT = new KeyGeneration(0, 0);

  /** Returns the authority that signs its keys, given the one of the cluster. */
  CertificateAuthority authority(CertificateAuthority root) throws IOException {
    return equals(DIRECT) ? root : root.derive("hosts " + text());
  }

  /** Returns number and renewal as units and names of authorities contain them: 2.1. */
  String text() {
    return number + "." + renewal;
  }
}
