package io.groundwork.controller.ssh;

import com.hierynomus.sshj.userauth.fido.SecurityKeyPrivateKey;
import com.hierynomus.sshj.userauth.keyprovider.OpenSSHKeyV1KeyFile;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import net.schmizz.sshj.userauth.keyprovider.BaseFileKeyProvider;
import net.schmizz.sshj.userauth.keyprovider.PKCS8KeyFile;
import net.schmizz.sshj.userauth.password.PasswordFinder;
import net.schmizz.sshj.userauth.password.Resource;
import org.jspecify.annotations.Nullable;

/** Reads private key files. Each file is read and decrypted once for all hosts of a run. */
public final class PrivateKeys {
  private final Map<Attempt, Result> read = new ConcurrentHashMap<>();

  private record Attempt(Path file, @Nullable Secret passphrase) {}

  private sealed interface Result {}

  private record Usable(KeyPair pair) implements Result {}

  private record Unusable(String why, String nextStep) implements Result {}

  PrivateKeys() {}

  /** Checks whether the file is a key that can be used without a passphrase or an ssh-agent. */
  public static boolean isUsableAlone(Path file) {
    SshAlgorithms.useJdkProviders();
    return load(new Attempt(file, null)) instanceof Usable;
  }

  /**
   * Returns the key pair in the file.
   *
   * @throws SessionException if the file cannot be read or decrypted
   */
  KeyPair read(SshTarget sshTarget, Path file) {
    Attempt attempt = new Attempt(file, sshTarget.credentials().passphrase());
    Result result = read.computeIfAbsent(attempt, PrivateKeys::load);
    if (result instanceof Unusable unusable) {
      String why = "cannot use the key " + file + ": " + unusable.why();
      throw new SessionException(sshTarget.host(), "key", why, unusable.nextStep());
    }
    return ((Usable) result).pair();
  }

  private static Result load(Attempt attempt) {
    Path file = attempt.file();
    Passphrase passphrase = new Passphrase(attempt.passphrase());
    try {
      String text = TextFile.read(file).text();
      BaseFileKeyProvider provider =
          text.contains("BEGIN OPENSSH PRIVATE KEY")
              ? new OpenSSHKeyV1KeyFile()
              : new PKCS8KeyFile();
      if (text.contains("Proc-Type: 4,ENCRYPTED")) {
        throw new IOException("it is encrypted in the old PEM format, which is not supported");
      }
      provider.init(text, null, passphrase);
      if (provider.getPrivate() instanceof SecurityKeyPrivateKey) {
        return new Unusable(
            "it is a FIDO key, which signs only through an ssh-agent",
            "Add it to a running ssh-agent: ssh-add " + file);
      }
      return new Usable(new KeyPair(provider.getPublic(), provider.getPrivate()));
    } catch (IOException | RuntimeException e) {
      return unusable(file, passphrase, e);
    }
  }

  private static Unusable unusable(Path file, Passphrase passphrase, Exception cause) {
    if (!Files.isReadable(file)) {
      return new Unusable(
          Files.exists(file) ? "it is not readable" : "the file does not exist",
          "Set ssh.key to the private key file.");
    }
    if (passphrase.asked && passphrase.secret == null) {
      return new Unusable(
          "it has a passphrase",
          "Add it to a running ssh-agent (ssh-add "
              + file
              + "), or set ssh.passphrase: \"${env:NAME}\".");
    }
    return new Unusable(
        reason(file, passphrase, cause),
        "Use a private key in OpenSSH or PEM format, with the passphrase that is set (in ASCII, if"
            + " the key is PKCS#8). To convert the key, run: ssh-keygen -p -f FILE.");
  }

  private static String reason(Path file, Passphrase passphrase, Exception cause) {
    if (Files.isDirectory(file)) {
      return "it is a directory";
    }
    String message = message(cause);
    if (message.contains("header not found")) {
      return "it is not a private key (the line -----BEGIN … PRIVATE KEY----- is missing)";
    }
    return (passphrase.asked ? "the passphrase is wrong, or " : "") + message;
  }

  private static String message(Exception cause) {
    return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
  }

  private static final class Passphrase implements PasswordFinder {
    private final @Nullable Secret secret;
    private boolean asked;

    Passphrase(@Nullable Secret secret) {
      this.secret = secret;
    }

    @Override
    public char[] reqPassword(@Nullable Resource<?> resource) {
      asked = true;
      return secret == null ? new char[0] : secret.reveal().toCharArray();
    }

    @Override
    public boolean shouldRetry(@Nullable Resource<?> resource) {
      return false;
    }
  }
}
