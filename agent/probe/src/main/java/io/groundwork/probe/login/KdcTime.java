package io.groundwork.probe.login;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LoginQuery;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kerby.kerberos.kerb.KrbCodec;
import org.apache.kerby.kerberos.kerb.type.KerberosTime;
import org.apache.kerby.kerberos.kerb.type.base.EncryptionType;
import org.apache.kerby.kerberos.kerb.type.base.KrbError;
import org.apache.kerby.kerberos.kerb.type.base.NameType;
import org.apache.kerby.kerberos.kerb.type.base.PrincipalName;
import org.apache.kerby.kerberos.kerb.type.kdc.AsReq;
import org.apache.kerby.kerberos.kerb.type.kdc.KdcOptions;
import org.apache.kerby.kerberos.kerb.type.kdc.KdcReqBody;
import org.jspecify.annotations.Nullable;

/**
 * Reads the time of a KDC. It asks for a ticket of a client that does not exist, because every
 * error of a KDC has its time (RFC 4120, 5.9.1), and Java's own client does not show that.
 */
public final class KdcTime {
  private static final int MOST_BYTES = 1 << 16;

  private KdcTime() {}

  public static Answer compare(LoginQuery.KdcClock query) {
    String kdc = query.host() + ":" + query.port();
    try {
      Instant there = timeOf(exchange(query));
      return there == null
          ? new Answer.Failure(kdc + " does not answer like a KDC", false)
          : new Answer.Numeric(Duration.between(there, Instant.now()).toSeconds());
    } catch (UnknownHostException e) {
      return new Answer.Failure(kdc + ": the name cannot be resolved", false);
    } catch (IOException e) {
      String why = e.getMessage() == null ? "it has closed the connection" : e.getMessage();
      return new Answer.Failure(kdc + ": " + why, false);
    }
  }

  private static byte[] exchange(LoginQuery.KdcClock query) throws IOException {
    byte[] request = request(query.realm()).encode();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(query.host(), query.port()), query.timeoutMillis() / 2);
      socket.setSoTimeout(query.timeoutMillis() / 2);
      ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + request.length);
      socket.getOutputStream().write(frame.putInt(request.length).put(request).array());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      int length = in.readInt();
      return length < 0 || length > MOST_BYTES ? new byte[0] : in.readNBytes(length);
    }
  }

  /**
   * Returns an AS-REQ (RFC 4120, 5.4.1). Each has another nonce: MIT's KDC answers a request that
   * it has seen with its stored reply, and so with the time of that reply.
   */
  private static AsReq request(String realm) {
    KdcReqBody body = new KdcReqBody();
    body.setKdcOptions(new KdcOptions(0));
    body.setCname(new PrincipalName(List.of("groundwork-clock-check"), NameType.NT_PRINCIPAL));
    body.setRealm(realm);
    body.setSname(new PrincipalName(List.of("krbtgt", realm), NameType.NT_SRV_INST));
    body.setTill(new KerberosTime(0));
    body.setNonce(ThreadLocalRandom.current().nextInt(1 << 24, Integer.MAX_VALUE));
    body.setEtypes(List.of(EncryptionType.AES256_CTS_HMAC_SHA1_96));
    AsReq request = new AsReq();
    request.setReqBody(body);
    return request;
  }

  /** Returns the server's time in a KRB-ERROR; null for any other reply. */
  private static @Nullable Instant timeOf(byte[] reply) {
    try {
      return KrbCodec.decodeMessage(ByteBuffer.wrap(reply)) instanceof KrbError error
          ? Instant.ofEpochMilli(error.getStime().getTime())
          : null;
    } catch (IOException | RuntimeException notKerberos) {
      return null;
    }
  }
}
