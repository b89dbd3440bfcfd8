package io.groundwork.controller.ssh;

import java.io.IOException;
import java.security.PrivateKey;
import java.util.List;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.signature.Signature;

/**
 * A key or certificate to log in with, and what signs for it.
 *
 * @param label for messages
 */
record Identity(UserKey key, Signer signer, String label) {

  /** Holds a private key. */
  sealed interface Signer {
    /**
     * Returns a signature in SSH's wire format.
     *
     * @param algorithm of the plain key, such as rsa-sha2-512
     */
    byte[] sign(String algorithm, byte[] data) throws IOException;
  }

  record KeyFile(PrivateKey key) implements Signer {
    @Override
    public byte[] sign(String algorithm, byte[] data) {
      Signature signature =
          Factory.Named.Util.create(SshAlgorithms.plainKeys(), algorithm).newSignature();
      signature.initSign(key);
      signature.update(data);
      return new Buffer.PlainBuffer()
          .putString(algorithm)
          .putBytes(signature.encode(signature.sign()))
          .getCompactData();
    }
  }

  record AgentKey(OpenSshAgentClient agent, UserKey key) implements Signer {
    private static final int RSA_SHA2_512 = 4;

    @Override
    public byte[] sign(String algorithm, byte[] data) throws IOException {
      return agent.sign(key.wire(), data, algorithm.equals("rsa-sha2-512") ? RSA_SHA2_512 : 0);
    }
  }

  /** Returns the algorithms to offer it with, the best first. Each counts as a login attempt. */
  List<String> algorithms() {
    if (key.type().equals("ssh-rsa" + SshAlgorithms.CERTIFICATE)) {
      // OpenSSH before 7.8, as on CentOS 7, knows only the second.
      return List.of("rsa-sha2-512" + SshAlgorithms.CERTIFICATE, key.type());
    }
    if (key.type().equals("ssh-rsa")) {
      return signer instanceof KeyFile ? SshAlgorithms.RSA : List.of("rsa-sha2-512");
    }
    return List.of(key.type());
  }
}
