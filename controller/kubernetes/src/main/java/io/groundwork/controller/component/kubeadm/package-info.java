/** Prepares machines for kubeadm, and creates a Kubernetes cluster if the inventory has one. */
@NullMarked
package io.groundwork.controller.component.kubeadm;

import org.jspecify.annotations.NullMarked;
