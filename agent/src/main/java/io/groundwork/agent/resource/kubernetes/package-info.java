/** Calls kubectl, and reads what kubeadm and helm leave behind. */
@NullMarked
package io.groundwork.agent.resource.kubernetes;

import org.jspecify.annotations.NullMarked;
