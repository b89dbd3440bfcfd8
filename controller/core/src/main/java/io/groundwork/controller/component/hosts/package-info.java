/** Names and addresses of all hosts in /etc/hosts. */
@NullMarked
package io.groundwork.controller.component.hosts;

import org.jspecify.annotations.NullMarked;
