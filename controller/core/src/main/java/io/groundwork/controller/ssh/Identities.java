package io.groundwork.controller.ssh;

import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.ssh.SshTarget.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Collects the keys and certificates for one login. An sshd allows only six attempts by default, so
 * the order matters: the inventory's key, the ssh-agent's keys that a file names, its other keys,
 * the other key files. Each key is followed by its certificates. A key that cannot be used is no
 * error here, because the agent may hold it.
 */
final class Identities {
  private final SshTarget sshTarget;
  private final Credentials credentials;
  private final Map<UserKey, Identity> identities = new LinkedHashMap<>();
  private final Map<Path, UserKey> certificates = new LinkedHashMap<>();
  private final Set<UserKey> named = new HashSet<>();
  private final List<SessionException> problems = new ArrayList<>();
  private boolean lockedFile;
  private boolean lockedFileWithoutPublicKey;

  Identities(SshTarget sshTarget, PrivateKeys privateKeys) {
    this.sshTarget = sshTarget;
    this.credentials = sshTarget.credentials();
    credentials.certificateFiles().forEach(this::readCertificate);
    if (credentials.key() != null) {
      readKey(credentials.key(), privateKeys).ifPresent(this::add);
    }
    List<Identity> files = new ArrayList<>();
    for (Path file : credentials.identityFiles()) {
      if (Files.exists(file) || Files.exists(Path.of(file + ".pub"))) {
        readKey(file, privateKeys).ifPresent(files::add);
      }
    }
    boolean unspecified = credentials.key() == null && credentials.password() == null;
    if (credentials.agent() || unspecified || lockedFile) {
      addAgentKeys();
    }
    files.forEach(this::add);
  }

  List<Identity> inOrder() {
    return List.copyOf(identities.values());
  }

  /** Returns why keys, or the agent that the inventory asks for, could not be used. */
  List<SessionException> problems() {
    return problems;
  }

  private Optional<Identity> readKey(Path file, PrivateKeys privateKeys) {
    readCertificate(Path.of(file.toString().replaceFirst("\\.pub$", "") + "-cert.pub"));
    try {
      KeyPair pair = privateKeys.read(sshTarget, file);
      UserKey key = UserKey.of(pair.getPublic());
      named.add(key);
      return Optional.of(
          new Identity(key, new Identity.KeyFile(pair.getPrivate()), "the key " + file));
    } catch (SessionException e) {
      problems.add(e);
      Optional<UserKey> key = UserKey.read(file).or(() -> UserKey.read(Path.of(file + ".pub")));
      key.ifPresent(known -> named.add(known.certified()));
      lockedFileWithoutPublicKey |= key.isEmpty() && Files.isRegularFile(file);
      lockedFile |= key.isPresent() || lockedFileWithoutPublicKey;
      return Optional.empty();
    }
  }

  private void readCertificate(Path file) {
    if (Files.exists(file)) {
      UserKey.read(file)
          .filter(UserKey::isCertificate)
          .ifPresent(certificate -> certificates.put(file, certificate));
    }
  }

  private void add(Identity identity) {
    identities.putIfAbsent(identity.key(), identity);
    certificates.forEach((file, certificate) -> {
      if (certificate.certified().equals(identity.key())) {
        String expired = certificate.expiry().map(end -> " (expired " + end + ")").orElse("");
        identities.putIfAbsent(
            certificate,
            new Identity(certificate, identity.signer(), "the certificate " + file + expired));
      }
    });
  }

  private void addAgentKeys() {
    List<Identity> held = agentKeys();
    held.stream().filter(each -> named.contains(each.key().certified())).forEach(this::add);
    boolean wanted =
        credentials.agent() || (credentials.password() == null && !credentials.identitiesOnly());
    if (wanted || lockedFileWithoutPublicKey) {
      held.forEach(this::add);
    }
  }

  private List<Identity> agentKeys() {
    Path socket = credentials.agentSocket();
    if (socket == null) {
      agentProblem(
          "ssh.agent is set, but no ssh-agent is running (SSH_AUTH_SOCK is not set)",
          "Start one and add the key: eval \"$(ssh-agent)\"; ssh-add FILE.");
      return List.of();
    }
    List<Identity> held = new ArrayList<>();
    try {
      OpenSshAgentClient agent = new OpenSshAgentClient(socket);
      List<byte[]> keys = agent.identities();
      for (byte[] wire : keys) {
        UserKey key = UserKey.of(wire);
        String label = "the ssh-agent's keys (" + keys.size() + ")";
        held.add(new Identity(key, new Identity.AgentKey(agent, key), label));
      }
      if (held.isEmpty()) {
        agentProblem("the ssh-agent holds no keys", "Add the key: ssh-add FILE.");
      }
    } catch (IOException e) {
      agentProblem(
          "the ssh-agent at " + socket + " does not respond: " + e.getMessage(),
          "Check it with: ssh-add -l.");
    }
    return held;
  }

  private void agentProblem(String why, String nextStep) {
    if (credentials.agent()) {
      problems.add(new SessionException(sshTarget.host(), "ssh-agent", why, nextStep));
    }
  }
}
