/** The users and rights of a cluster, and the files with which its clients log in. */
@NullMarked
package io.groundwork.controller.component.kafka.accounts;

import org.jspecify.annotations.NullMarked;
