package io.groundwork.controller.session;

import java.io.InputStream;
import java.io.OutputStream;

/**
 * The streams of a running agent. The preamble has been read; the next byte belongs to the first
 * frame.
 *
 * @param out what the agent writes
 * @param in what the agent reads
 * @param err the agent's log
 * @param connection the connection to close at the end
 */
public record AgentChannel(
    InputStream out, OutputStream in, InputStream err, AutoCloseable connection) {}
