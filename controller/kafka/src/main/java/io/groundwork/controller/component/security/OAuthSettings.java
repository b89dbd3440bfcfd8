package io.groundwork.controller.component.security;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.Setting;
import org.jspecify.annotations.Nullable;

/** The company's OAuth provider, whose tokens log clients in. */
public record OAuthSettings(
    @Setting(
            doc =
                "The provider's address, exactly as it announces it. Brokers find its keys there.",
            required = true)
        @OnChange(value = RESTART, of = "kafka", see = "docs/guides/logins.md#set-up-oauth")
        String issuer,
    @Setting(
            doc =
                "The claim iss of its access tokens, if that differs, as with AD FS. Default: issuer.")
        @OnChange(value = RESTART, of = "kafka", see = "docs/guides/logins.md#set-up-oauth")
        @Nullable String tokenIssuer,
    @Setting(doc = "What the claim aud of a token must contain.", required = true)
        @OnChange(value = RESTART, of = "kafka", see = "docs/guides/logins.md#set-up-oauth")
        String audience,
    @Setting(
            doc = "The claim that names the user. Never take one that users can edit.",
            value = "sub")
        @OnChange(value = RESTART, of = "kafka", see = "docs/guides/logins.md#set-up-oauth")
        String nameClaim,
    @Setting(
            doc =
                "File with the CA of the provider's certificate, as PEM. Default: the"
                    + " CAs that Java trusts.")
        @OnChange(
            value = DEPENDS,
            note = "Other content: no restart. Added or removed: brokers restart.",
            see = "docs/guides/logins.md#set-up-oauth")
        @Nullable String authority,
    @Setting(doc = "The scope that clients ask for, if the provider needs one.")
        @OnChange(value = NO_RESTART, see = "docs/guides/logins.md#set-up-oauth")
        @Nullable String scope,
    @Setting(
            doc =
                "Where clients get tokens. Default: the address that the provider announces, for"
                    + " which 'groundwork client' asks it.")
        @OnChange(value = NO_RESTART, see = "docs/guides/logins.md#set-up-oauth")
        @Nullable String tokenEndpoint,
    @Setting(doc = "A client of the provider, with which verify logs in. It needs no ACLs.")
        @OnChange(value = NO_RESTART, see = "docs/guides/logins.md#set-up-oauth")
        @Nullable TestClient testClient) {

  /** Returns the claim iss that brokers require. */
  public String requiredIssuer() {
    return tokenIssuer == null ? issuer : tokenIssuer;
  }

  /** The credentials of a client at the provider. */
  public record TestClient(
      @Setting(doc = "The client's id.", required = true) String id,
      @Setting(doc = "The client's secret.", required = true) Secret secret) {}
}
