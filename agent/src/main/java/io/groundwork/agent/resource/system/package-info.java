/**
 * The tools and tables of the operating system: accounts, systemd, mounts, swap, exports, names.
 */
@NullMarked
package io.groundwork.agent.resource.system;

import org.jspecify.annotations.NullMarked;
