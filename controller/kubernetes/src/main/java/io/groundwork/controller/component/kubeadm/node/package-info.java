/** A node with its settings, its version, and what that version requires. */
@NullMarked
package io.groundwork.controller.component.kubeadm.node;

import org.jspecify.annotations.NullMarked;
