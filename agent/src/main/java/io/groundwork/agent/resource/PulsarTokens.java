package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The key pair with which Pulsar checks tokens, and a token for each of its administrators, as a
 * manifest with the Secrets that Pulsar's chart expects. They are generated once, and leave this
 * node only for the cluster. If the cluster has keys already, because another control plane node
 * generated them, they are kept: with new ones, the tokens of all clients would be invalid.
 *
 * @param path of the manifest, readable only by root
 * @param release name of the chart's release, with which the names of the Secrets begin
 * @param subjects names of the administrators; empty to remove the file
 */
public record PulsarTokens(String path, String namespace, String release, List<String> subjects)
    implements Resource {
  private static final int KEY_BITS = 2048;
  private static final int MOST = 1 << 20;
  private static final int KUBECTL_MILLIS = 30_000;
  private static final String KEYS = "asymmetric-key";
  private static final String PRIVATE_KEY = ".data.PRIVATEKEY";
  private static final String PUBLIC_KEY = ".data.PUBLICKEY";

  private static final Pattern PRIVATE = Pattern.compile("(?m)^ {2}PRIVATEKEY: ([\\w+/=]+)$");
  private static final Pattern PUBLIC = Pattern.compile("(?m)^ {2}PUBLICKEY: ([\\w+/=]+)$");

  public PulsarTokens {
    subjects = List.copyOf(subjects);
  }

  @Override
  public String id() {
    return "tokens " + path;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new PulsarTokens(path, namespace, release, List.of()));
  }

  @Override
  public boolean changesAccess() {
    return true;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    if (subjects.isEmpty()) {
      return drift.compare("file", node.stat(path) == null ? "" : "present", "").drift();
    }
    String present = present(node);
    String wanted = "tokens for " + String.join(", ", subjects);
    String seen = present.isEmpty() ? "" : "other tokens";
    return !present.isEmpty() && isComplete(present)
        ? Drift.NONE
        : Drift.of(new Difference("secrets", seen, wanted).comparedBy(present.isEmpty(), subjects));
  }

  /** Returns the manifest; empty if there is none, or if others may have read or changed it. */
  private String present(NodeView node) throws IOException {
    PathStatus status = node.stat(path);
    return status == null || !status.isFile() || status.uid() != 0 || status.mode() != 0600
        ? ""
        : new String(node.read(path, MOST), StandardCharsets.UTF_8);
  }

  /** Signatures are the same each time, so the complete text can be compared. */
  private boolean isComplete(String present) throws IOException {
    String key = first(PRIVATE, present);
    return !key.isEmpty() && manifest(key, first(PUBLIC, present)).equals(present);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (subjects.isEmpty()) {
      node.delete(path);
      return;
    }
    String present = present(node);
    String privateKey = first(PRIVATE, present);
    String publicKey = first(PUBLIC, present);
    if (privateKey.isEmpty()) {
      List<String> keys = keysInCluster(node).orElseGet(PulsarTokens::generate);
      privateKey = keys.get(0);
      publicKey = keys.get(1);
    }
    String text = manifest(privateKey, publicKey);
    node.write(path, text.getBytes(StandardCharsets.UTF_8), 0, 0, 0600);
  }

  /** Returns the private and the public key that the cluster has; empty if it has none. */
  private Optional<List<String>> keysInCluster(NodeView node) throws IOException {
    List<String> columns = List.of(ObjectRow.NAME, PRIVATE_KEY, PUBLIC_KEY);
    var query = new KubernetesQuery.Objects("secrets", namespace, "", columns, KUBECTL_MILLIS);
    Answer.Text secrets =
        node.ask(query)
            .orThrow(why -> new IOException("the keys in the cluster cannot be read: " + why));
    return query.rows(secrets).stream()
        .filter(
            secret -> secret.name().equals(release + "-token-" + KEYS) && secret.has(PRIVATE_KEY))
        .map(secret -> List.of(secret.text(PRIVATE_KEY), secret.text(PUBLIC_KEY)))
        .findFirst();
  }

  private String manifest(String privateKey, String publicKey) throws IOException {
    StringBuilder text = new StringBuilder("# Written by Groundwork, on this node: ");
    text.append("Pulsar's keys, and the tokens of its administrators.\n");
    text.append(secret(KEYS));
    text.append("  PRIVATEKEY: ").append(privateKey).append('\n');
    text.append("  PUBLICKEY: ").append(publicKey).append('\n');
    PrivateKey key = parse(privateKey);
    for (String subject : subjects) {
      byte[] token = token(key, subject).getBytes(StandardCharsets.US_ASCII);
      text.append("---\n").append(secret(subject));
      text.append("  TOKEN: ").append(base64(token)).append('\n');
    }
    return text.toString();
  }

  private String secret(String suffix) {
    return """
    apiVersion: v1
    kind: Secret
    metadata:
      name: "%s-token-%s"
      namespace: "%s"
    type: Opaque
    data:
    """
        .formatted(release, suffix, namespace);
  }

  /** Returns a JSON Web Token (RFC 7519) without an end, signed with RS256. */
  private static String token(PrivateKey key, String subject) throws IOException {
    String content = url("{\"alg\":\"RS256\"}") + "." + url("{\"sub\":\"" + subject + "\"}");
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key);
      signature.update(content.getBytes(StandardCharsets.US_ASCII));
      return content
          + "."
          + Base64.getUrlEncoder().withoutPadding().encodeToString(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IOException("a token cannot be signed", e);
    }
  }

  /** Returns a new private and public key. */
  private static List<String> generate() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(KEY_BITS);
      KeyPair pair = generator.generateKeyPair();
      return List.of(base64(pair.getPrivate().getEncoded()), base64(pair.getPublic().getEncoded()));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has RSA", e);
    }
  }

  private PrivateKey parse(String base64) throws IOException {
    try {
      return KeyFactory.getInstance("RSA")
          .generatePrivate(new PKCS8EncodedKeySpec(Base64.getDecoder().decode(base64)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(
          path + " contains a damaged key; delete the file, and new tokens are generated", e);
    }
  }

  private static String first(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.find() ? found.group(1) : "";
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static String url(String text) {
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
