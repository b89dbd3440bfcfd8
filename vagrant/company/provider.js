// The lab's OAuth provider: node provider.js ADDRESS. Port 9443 is the issuer. The next ports give the same clients tokens that
// brokers must refuse: of another signer, for another audience, and expired ones.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import Provider from 'oidc-provider';

const issuer = `https://${process.argv[2]}:9443`;
const tls = { key: readFileSync('files/provider.key'), cert: readFileSync('files/provider.crt') };
const clients = ['orders', 'alice', 'groundwork', 'kafka-check'].map((id) => ({
  client_id: id,
  client_secret: readFileSync('files/secret', 'utf8').trim(),
  grant_types: ['client_credentials'],
  redirect_uris: [],
  response_types: [],
}));

function newKey(kid) {
  return { ...generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' }), kid };
}

function serve(port, key, audience, age) {
  const provider = new Provider(issuer, {
    clients,
    jwks: { keys: [key] },
    ttl: { ClientCredentials: 600 },
    formats: { customizers: { jwt: (context, token, { payload }) => { payload.iat -= age; payload.exp -= age; } } },
    features: {
      devInteractions: { enabled: false },
      clientCredentials: { enabled: true },
      resourceIndicators: {
        enabled: true,
        defaultResource: () => 'urn:kafka',
        getResourceServerInfo: () => ({ audience, scope: 'kafka', accessTokenFormat: 'jwt' }),
      },
    },
  });
  createServer(tls, provider.callback()).listen(port);
}

// Without this file, the provider starts with a new key.
if (!existsSync('key.json')) writeFileSync('key.json', JSON.stringify(newKey(randomUUID())));
const key = JSON.parse(readFileSync('key.json'));
serve(9444, newKey(key.kid), 'kafka', 0);
serve(9445, key, 'warehouse', 0);
serve(9446, key, 'kafka', 605);
serve(9443, key, 'kafka', 0);
