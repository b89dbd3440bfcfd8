/** Reads and changes what belongs to the whole cluster: brokers, settings, accounts, groups. */
@NullMarked
package io.groundwork.probe.cluster;

import org.jspecify.annotations.NullMarked;
