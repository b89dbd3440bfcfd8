// Stands in for AD FS (/adfs) and Entra ID (/TENANT/v2.0) at port 443, with their documents and the claims of their tokens for applications.
// Neither puts the issuer that it announces into these tokens; Entra ID does only for an API that asks for version 2, here api://kafka-2.
import { generateKeyPairSync, sign } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { text } from 'node:stream/consumers';

const site = 'https://login.example.test';
const tenant = '11111111-2222-3333-4444-555555555555';
const trust = 'http://login.example.test/adfs/services/trust';
const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const key = { ...publicKey.export({ format: 'jwk' }), use: 'sig', kid: 'dGh1bWI', x5t: 'dGh1bWI' };

const documents = {
  '/adfs/.well-known/openid-configuration': {
    issuer: `${site}/adfs`,
    access_token_issuer: trust,
    token_endpoint: `${site}/adfs/oauth2/token/`,
    jwks_uri: `${site}/adfs/discovery/keys`,
  },
  '/adfs/discovery/keys': { keys: [{ ...key, alg: 'RS256' }] },
  [`/${tenant}/v2.0/.well-known/openid-configuration`]: {
    issuer: `${site}/${tenant}/v2.0`,
    token_endpoint: `${site}/${tenant}/oauth2/v2.0/token`,
    jwks_uri: `${site}/${tenant}/discovery/v2.0/keys`,
  },
  [`/${tenant}/discovery/v2.0/keys`]: { keys: [{ ...key, issuer: `${site}/${tenant}/v2.0` }] },
};

// AD FS sends no sub, and names its key only by x5t.
function adfs(client, api) {
  return token({ x5t: key.x5t }, { iss: trust, aud: api || 'urn:microsoft:userinfo', appid: client, apptype: 'Confidential', ver: '1.0' });
}

function entra(client, api) {
  const claims = api === 'api://kafka-2'
    ? { iss: `${site}/${tenant}/v2.0`, aud: '99999999-8888-7777-6666-555555555555', azp: client, ver: '2.0' }
    : { iss: `https://sts.example.test/${tenant}/`, aud: api, appid: client, ver: '1.0' };
  return api && token({ x5t: key.x5t, kid: key.kid }, { ...claims, tid: tenant, sub: `object-of-${client}` });
}

function token(header, claims) {
  const now = Math.floor(Date.now() / 1000);
  const content = [{ typ: 'JWT', alg: 'RS256', ...header }, { iat: now, nbf: now, exp: now + 3600, ...claims }]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  const signature = sign('sha256', Buffer.from(content), privateKey).toString('base64url');
  return { token_type: 'bearer', expires_in: 3600, access_token: `${content}.${signature}` };
}

async function grant(request) {
  const issue = { '/adfs/oauth2/token/': adfs, [`/${tenant}/oauth2/v2.0/token`]: entra }[request.url];
  const [client, secret] = atob((request.headers.authorization ?? '').replace('Basic ', '')).split(':');
  const api = new URLSearchParams(await text(request)).get('scope')?.match(/^(.+)\/\.default$/)?.[1];
  return secret === readFileSync('secret', 'utf8').trim() && issue?.(client, api);
}

createServer({ key: readFileSync('provider.key'), cert: readFileSync('provider.crt') }, async (request, response) => {
  const body = documents[request.url] ?? await grant(request);
  response.writeHead(body ? 200 : 400, { 'Content-Type': 'application/json' }).end(JSON.stringify(body || { error: 'invalid_request' }));
}).listen(443);
