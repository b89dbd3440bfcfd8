/** Puts the user's own resources on the hosts, as playbooks describe them. */
@NullMarked
package io.groundwork.controller.component.playbook;

import org.jspecify.annotations.NullMarked;
