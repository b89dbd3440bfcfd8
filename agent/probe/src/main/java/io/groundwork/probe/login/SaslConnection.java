package io.groundwork.probe.login;

import io.groundwork.agent.query.LoginQuery.SaslListener;
import io.groundwork.agent.query.handler.ProviderHttp;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.security.sasl.AuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.SaslAuthenticateRequest;
import org.apache.kafka.common.requests.SaslAuthenticateResponse;
import org.apache.kafka.common.requests.SaslHandshakeRequest;
import org.apache.kafka.common.requests.SaslHandshakeResponse;

/**
 * One login at one broker. Kafka's clients would go on to the advertised names of other brokers,
 * which this node may not reach, and would not say which broker has refused them.
 */
final class SaslConnection implements AutoCloseable {
  private static final int MOST_BYTES = 1 << 20;
  private static final short VERSION = 1;

  private final Socket socket;
  private int correlation;

  private SaslConnection(Socket socket) {
    this.socket = socket;
  }

  /** Connects, and agrees on the mechanism, or throws a {@link ProtocolException}. */
  static SaslConnection open(SaslListener listener, String mechanism, QueryDeadline deadline)
      throws IOException {
    String authority = Files.readString(Path.of(listener.authority()));
    var address = new InetSocketAddress(listener.address(), listener.port());
    return open(address, ProviderHttp.trusting(authority).createSocket(), mechanism, deadline);
  }

  /** Also requires that the broker's certificate is for this address, as Kafka's clients do. */
  static SaslConnection verified(
      InetSocketAddress listener, SSLSocketFactory tls, String mechanism, QueryDeadline deadline)
      throws IOException {
    SSLSocket socket = (SSLSocket) tls.createSocket();
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    return open(listener, socket, mechanism, deadline);
  }

  private static SaslConnection open(
      InetSocketAddress listener, Socket socket, String mechanism, QueryDeadline deadline)
      throws IOException {
    SaslConnection connection = new SaslConnection(socket);
    try {
      connection.begin(listener, mechanism, deadline);
      return connection;
    } catch (IOException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  private void begin(InetSocketAddress listener, String mechanism, QueryDeadline deadline)
      throws IOException {
    socket.setTcpNoDelay(true);
    socket.connect(listener, deadline.remainingMillis());
    socket.setSoTimeout(deadline.remainingMillis());
    SaslHandshakeRequestData offer = new SaslHandshakeRequestData().setMechanism(mechanism);
    SaslHandshakeResponse reply =
        (SaslHandshakeResponse) send(new SaslHandshakeRequest(offer, VERSION));
    if (reply.error() != Errors.NONE) {
      throw new ProtocolException(
          "it offers " + reply.enabledMechanisms() + ", and not " + mechanism);
    }
  }

  /**
   * Sends a message of the mechanism, and returns the broker's.
   *
   * @throws AuthenticationException if the broker refuses the login
   */
  byte[] exchange(byte[] message) throws IOException {
    SaslAuthenticateRequestData data = new SaslAuthenticateRequestData().setAuthBytes(message);
    SaslAuthenticateResponse reply =
        (SaslAuthenticateResponse) send(new SaslAuthenticateRequest(data, VERSION));
    if (reply.error() != Errors.NONE) {
      throw new AuthenticationException(String.valueOf(reply.errorMessage()));
    }
    return reply.saslAuthBytes();
  }

  /** Sends a request that needs no right. The broker answers it only if it can name the client. */
  void confirm() throws IOException {
    AbstractResponse unused = send(new ApiVersionsRequest.Builder().build(VERSION));
  }

  private AbstractResponse send(AbstractRequest request) throws IOException {
    RequestHeader header =
        new RequestHeader(
            request.apiKey(), request.version(), KafkaClientProperties.CLIENT_ID, correlation++);
    ByteBuffer message = request.serializeWithHeader(header);
    int size = message.remaining();
    socket
        .getOutputStream()
        .write(ByteBuffer.allocate(Integer.BYTES + size).putInt(size).put(message).array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int length = in.readInt();
    if (length < 0 || length > MOST_BYTES) {
      throw new IOException("it does not answer in Kafka's protocol");
    }
    byte[] reply = new byte[length];
    in.readFully(reply);
    return AbstractResponse.parseResponse(ByteBuffer.wrap(reply), header);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  /** Describes a failure of such a connection. */
  static String describe(SaslListener listener, Exception e) {
    String why = e.getMessage() == null ? "the broker has closed the connection" : e.getMessage();
    return listener.address() + ":" + listener.port() + ": " + why;
  }
}
