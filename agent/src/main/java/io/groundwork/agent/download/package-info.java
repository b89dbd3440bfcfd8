/** Downloads over HTTP, on a host or on the machine that runs Groundwork. */
@NullMarked
package io.groundwork.agent.download;

import org.jspecify.annotations.NullMarked;
