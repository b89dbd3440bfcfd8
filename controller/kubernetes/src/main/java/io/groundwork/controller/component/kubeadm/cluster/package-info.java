/** Creates, verifies and upgrades the cluster, and drains and removes its nodes. */
@NullMarked
package io.groundwork.controller.component.kubeadm.cluster;

import org.jspecify.annotations.NullMarked;
