package io.groundwork.controller.ssh;

import io.groundwork.inventory.Secret;
import java.util.List;
import java.util.regex.Pattern;
import net.schmizz.sshj.userauth.method.ChallengeResponseProvider;
import net.schmizz.sshj.userauth.method.PasswordResponseProvider;
import net.schmizz.sshj.userauth.password.Resource;

/** Answers the first request for the password in a keyboard-interactive login, and no other. */
final class PasswordPrompt implements ChallengeResponseProvider {
  /** What pam_nologin shows for systemd. It refuses the login after the password was accepted. */
  private static final Pattern NO_LOGIN = Pattern.compile("System is (booting up|going down)");

  private final Secret password;
  private volatile boolean isAnswered;
  private volatile boolean isBooting;

  PasswordPrompt(Secret password) {
    this.password = password;
  }

  /** Checks whether the password is the reason why the login has failed. */
  boolean explainsFailure() {
    return isAnswered && !isBooting;
  }

  @Override
  public List<String> getSubmethods() {
    return List.of();
  }

  @Override
  @SuppressWarnings("rawtypes") // As sshj declares it.
  public void init(Resource resource, String name, String instruction) {
    if (NO_LOGIN.matcher(instruction).find()) {
      isBooting = true;
    }
  }

  @Override
  public char[] getResponse(String prompt, boolean echo) {
    if (isAnswered
        || echo
        || !PasswordResponseProvider.DEFAULT_PROMPT_PATTERN.matcher(prompt).matches()) {
      return new char[0];
    }
    isAnswered = true;
    return password.reveal().toCharArray();
  }

  @Override
  public boolean shouldRetry() {
    return false;
  }
}
