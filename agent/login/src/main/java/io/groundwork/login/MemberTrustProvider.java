package io.groundwork.login;

import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.Provider;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.ManagerFactoryParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.TrustManagerFactorySpi;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.kafka.common.security.auth.SecurityProviderCreator;
import org.jspecify.annotations.Nullable;

/** Offers the {@link MemberTrustManager} as a value of Kafka's ssl.trustmanager.algorithm. */
public final class MemberTrustProvider implements SecurityProviderCreator {
  static final String ALGORITHM = "Groundwork";

  private @Nullable RefusedSubjects refused;

  @Override
  public void configure(Map<String, ?> configs) {
    refused = RefusedSubjects.in(configs);
  }

  @Override
  public Provider getProvider() {
    return new Offer(Objects.requireNonNull(refused));
  }

  private static final class Offer extends Provider {
    private static final long serialVersionUID = 1;

    @SuppressWarnings("deprecation") // Java 8 has no other constructor.
    Offer(RefusedSubjects refused) {
      super(ALGORITHM, 1, "PKIX without the keys that are locked out");
      putService(
          new Service(this, "TrustManagerFactory", ALGORITHM, Factory.class.getName(), null, null) {
            @Override
            public Object newInstance(Object parameter) {
              return new Factory(refused);
            }
          });
    }
  }

  private static final class Factory extends TrustManagerFactorySpi {
    private final RefusedSubjects refused;
    private @Nullable X509ExtendedTrustManager pkix;

    Factory(RefusedSubjects refused) {
      this.refused = refused;
    }

    @Override
    protected void engineInit(KeyStore trusted) throws KeyStoreException {
      try {
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trusted);
        pkix = (X509ExtendedTrustManager) factory.getTrustManagers()[0];
      } catch (GeneralSecurityException e) {
        throw new KeyStoreException(e);
      }
    }

    @Override
    protected void engineInit(ManagerFactoryParameters parameters)
        throws InvalidAlgorithmParameterException {
      throw new InvalidAlgorithmParameterException("only a trust store is supported");
    }

    @Override
    protected TrustManager[] engineGetTrustManagers() {
      return new TrustManager[] {new MemberTrustManager(Objects.requireNonNull(pkix), refused)};
    }
  }
}
