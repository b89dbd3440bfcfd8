/** Prepares a machine for kubeadm: kernel, container runtime, packages, images. */
@NullMarked
package io.groundwork.controller.component.kubeadm.machine;

import org.jspecify.annotations.NullMarked;
