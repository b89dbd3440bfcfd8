package io.groundwork.controller.ssh;

import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.EdECPrivateKey;
import java.util.Arrays;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory.Named;
import net.schmizz.sshj.common.KeyType;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.signature.Signature;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PublicKeyParameters;
import org.bouncycastle.crypto.signers.Ed25519Signer;

/**
 * Lets sshj sign and verify ssh-ed25519 (RFC 8709) with Bouncy Castle's signer. The JDK's takes
 * several times as long, and every login needs two signatures.
 */
final class Ed25519Signature implements Signature {
  static final String NAME = "ssh-ed25519";

  private final Ed25519Signer signer = new Ed25519Signer();

  /** Creates signatures for sshj. */
  static final class SignatureFactory implements Named<Signature> {
    @Override
    public String getName() {
      return NAME;
    }

    @Override
    public Signature create() {
      return new Ed25519Signature();
    }
  }

  @Override
  public String getSignatureName() {
    return NAME;
  }

  @Override
  public void initVerify(PublicKey key) {
    // X.509's encoding ends with the bare key (RFC 8410, section 4).
    byte[] encoded = key.getEncoded();
    int start = encoded.length - Ed25519PublicKeyParameters.KEY_SIZE;
    if (KeyType.fromKey(key) != KeyType.ED25519) {
      throw new SSHRuntimeException("the key is not of the type " + NAME);
    }
    try {
      signer.init(false, new Ed25519PublicKeyParameters(encoded, start));
    } catch (IllegalArgumentException e) {
      throw new SSHRuntimeException("the " + NAME + " key is invalid", e);
    }
  }

  @Override
  public void initSign(PrivateKey key) {
    byte[] seed =
        ((EdECPrivateKey) key)
            .getBytes()
            .orElseThrow(() -> new SSHRuntimeException("the " + NAME + " key cannot be read"));
    signer.init(true, new Ed25519PrivateKeyParameters(seed));
    Arrays.fill(seed, (byte) 0);
  }

  @Override
  public void update(byte[] data) {
    update(data, 0, data.length);
  }

  @Override
  public void update(byte[] data, int offset, int length) {
    signer.update(data, offset, length);
  }

  @Override
  public byte[] sign() {
    return signer.generateSignature();
  }

  @Override
  public byte[] encode(byte[] signature) {
    return signature;
  }

  /** Verifies a signature in SSH's wire format: its type, then its bytes. */
  @Override
  public boolean verify(byte[] signature) {
    Buffer.PlainBuffer wire = new Buffer.PlainBuffer(signature);
    try {
      return wire.readString().equals(NAME) && signer.verifySignature(wire.readBytes());
    } catch (Buffer.BufferException e) {
      throw new SSHRuntimeException("the " + NAME + " signature is incomplete", e);
    }
  }
}
