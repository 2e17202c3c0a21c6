import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ConfigError, readConfig } from './config.js';
import { defaultLimits } from './limits-config.js';

function fileWith(content: string | Buffer): string {
  const folder = mkdtempSync(join(tmpdir(), 'holdfast-config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'config.json');
  writeFileSync(path, content);
  return path;
}

const defaults = {
  host: 'localhost',
  port: 8_888,
  webPort: 8_080,
  serverData: resolve('server_data'),
  serverAddresses: [],
  webAddresses: [],
  tls: undefined,
  insecure: false,
  retention: {},
  limits: defaultLimits,
  files: { file: 104_857_600, person: 10_737_418_240 },
  search: true,
  push: { contact: `https://${hostname()}`, allowed: [] },
  trustedProxies: [],
  cluster: undefined,
};

const provider = { id: 'work', name: 'Example', issuer: 'https://sso.example/a', client_id: 'chat' };
const providerWith = (changes: object) =>
  JSON.stringify({ sign_in: { providers: [{ ...provider, ...changes }] } });

const oauth2 = { token_url: 'https://sso.example/token', client_id: 'chat' };
const mailWith = (changes: object) =>
  JSON.stringify({ mail: { host: 'a', from: 'a@b', user: 'a@b', oauth2, ...changes } });

describe('readConfig', () => {
  it("takes the secrets of the mail server's OAuth2 from files and the environment", () => {
    const path = fileWith(mailWith({ oauth2: { ...oauth2, refresh_token_file: fileWith('1//a\n') } }));
    const read = (env: Record<string, string>) => readConfig(path, env).mail?.oauth2;
    expect(read({ HOLDFAST_MAIL_CLIENT_SECRET: 'b' })).toMatchObject({
      clientSecret: 'b',
      refreshToken: '1//a',
    });
    expect(read({ HOLDFAST_MAIL_REFRESH_TOKEN: 'c' })).toMatchObject({ refreshToken: 'c' });
  });

  it.each([
    [{ issuer: 'https://gitlab.com' }, { newAccounts: false }],
    [{ issuer: 'https://login.microsoftonline.com/common/v2.0' }, { newAccounts: false }],
    [{ issuer: 'https://login.microsoftonline.com/1234/v2.0' }, { newAccounts: true }],
    [{ issuer: 'https://gitlab.com', groups_claim: 'groups', admit: ['a'] }, { newAccounts: true }],
    [
      { issuer: 'https://accounts.google.com', new_accounts: false },
      { parameters: { access_type: 'offline', prompt: 'consent' } },
    ],
    [
      { scopes: ['openid'], max_leavers: false },
      { addsOfflineAccess: false, mostLeavers: Infinity },
    ],
  ])('a provider with %j gets %j', (changes, expected) => {
    expect(readConfig(fileWith(providerWith(changes)), {}).signIn?.providers[0]).toMatchObject(expected);
  });

  it('takes a directory for signing in', () => {
    const ldap = {
      url: 'ldap://a.example',
      bind_dn: 'cn=b',
      password: 'c',
      base: 'dc=d',
      filter: '(&(a=b)(!(c=d)))',

      attributes: { id: 'objectGUID' },
      groups: { 'cn=admins,dc=d': { role: 'administrator' }, sre: { team: 'oncall' } },
    };
    const path = fileWith(JSON.stringify({ sign_in: { ldap } }));
    expect(readConfig(path, { HOLDFAST_LDAP_PASSWORD: 'e' }).signIn?.ldap).toEqual({
      name: 'LDAP',
      url: 'ldap://a.example',
      tls: 'starttls',
      ca: undefined,
      bindDn: 'cn=b',
      password: 'e',

      base: 'dc=d',
      filter: '(&(a=b)(!(c=d)))',
      groupBase: undefined,
      newAccounts: true,
      mostLeavers: 20,
      attributes: { username: 'uid', displayName: 'displayName', id: 'objectGUID', groups: 'memberOf' },
      rules: { 'cn=admins,dc=d': { role: 'administrator' }, sre: { team: 'oncall' } },
    });
  });

  it('has the documented defaults', () => {
    expect(readConfig(undefined, {})).toEqual(defaults);
    expect(readConfig(fileWith('{}'), {})).toEqual(defaults);
  });

  it('takes every key, and ports from the environment before those of the file', () => {
    const path = fileWith(
      JSON.stringify({
        host: '127.0.0.1',
        port: 1_000,
        web_port: 2_000,
        server_data: '/data',
        distributed_mode: false,
        server_addresses: ['a.example:1'],
        web_addresses: ['https://a.example'],
        tls: { cert: 'a.pem', key: '/keys/a.key' },
        insecure: true,
        retention: { max_age_days: 0.5, max_messages: 1_000 },
        limits: { calls: { burst: 7, per_minute: 8 }, sends: false, streams: 9, slow_reader_seconds: 1.5 },
        trusted_proxies: ['10.0.0.7', 'fd00::/8'],
        search: false,
        push: { contact: 'mailto:admin@a.example', allowed_addresses: ['10.0.0.0/8'] },
        mail: {
          host: 'mail.example',
          user: 'chat',
          password: 'a',
          from: 'Chat <chat@a.example>',
          after_hours: 1,
          page: 'https://chat.example',
        },
        sign_in: { providers: [{ ...provider, client_secret: 'a' }], passwords: 'owners' },
        files: {
          max_file_bytes: 5,
          s3: { endpoint: 'https://s3.example', bucket: 'chat', access_key: 'a', secret_key: 'b' },
        },
      }),
    );
    const env = { CHAT_PORT: '', WEB_PORT: '3000', HOLDFAST_S3_SECRET_KEY: 'c', HOLDFAST_MAIL_PASSWORD: 'b' };
    const secret = { HOLDFAST_CLIENT_SECRET_WORK: 'b' };
    expect(readConfig(path, { ...env, ...secret })).toEqual({
      host: '127.0.0.1',
      port: 1_000,
      webPort: 3_000,
      serverData: '/data',
      serverAddresses: ['a.example:1'],
      webAddresses: ['https://a.example'],
      tls: { cert: resolve('a.pem'), key: '/keys/a.key', ca: undefined },
      insecure: true,
      retention: { maxAge: 43_200_000, maxMessages: 1_000 },
      limits: {
        ...defaultLimits,
        calls: { burst: 7, perMinute: 8 },
        sends: undefined,
        streams: 9,
        slowReader: 1_500,
      },
      trustedProxies: ['10.0.0.7', 'fd00::/8'],
      search: false,
      push: { contact: 'mailto:admin@a.example', allowed: ['10.0.0.0/8'] },
      mail: {
        host: 'mail.example',
        port: 587,
        tls: 'starttls',
        user: 'chat',
        password: 'b',
        from: 'Chat <chat@a.example>',
        awayTime: 3_600_000,
        page: 'https://chat.example',
      },
      signIn: {
        passwords: 'owners',
        providers: [
          {
            id: 'work',
            name: 'Example',
            issuer: 'https://sso.example/a',
            clientId: 'chat',
            clientSecret: 'b',
            scopes: ['openid', 'profile', 'email'],
            parameters: {},

            rules: {},
            admits: [],
            newAccounts: true,
            isExclusive: true,
            suspends: true,
            missingGroups: 'none',
            addsOfflineAccess: true,
            mostLeavers: 20,
          },
        ],
      },
      files: {
        ...defaults.files,
        file: 5,
        s3: {
          endpoint: 'https://s3.example',
          bucket: 'chat',
          region: 'us-east-1',
          prefix: '',
          accessKey: 'a',
          secretKey: 'c',
          pathStyle: true,
          retire: false,
        },
      },
      cluster: undefined,
    });
    expect(readConfig(path, { CHAT_PORT: '7' }).port).toBe(7);
  });

  it.each([
    ['{"prot": 1}', {}, 'prot is not a known key'],
    ['{"port": "1x"}', {}, 'port must be a whole number'],
    ['{"port": ""}', {}, 'port must be a whole number'],
    ['{"port": 1.5}', {}, 'port must be a whole number'],
    ['{"port": -1}', {}, 'port must be a whole number'],
    ['{"retention": 5}', {}, 'retention must be an object with "max_age_days", "max_messages" or both'],
    ['{"retention": {"days": 5}}', {}, 'days is not a known key'],
    ['{"retention": {"max_age_days": 0}}', {}, 'retention.max_age_days must be more than 0'],
    ['{"retention": {"max_messages": 1.5}}', {}, 'retention.max_messages must be a whole number of messages'],
    ['{"push": {"contact": "me"}}', {}, 'push.contact must be mailto:NAME@DOMAIN or an https URL'],
    [
      '{"mail": {"host": "a", "from": "a@b", "page": "a"}}',
      {},
      'mail.page must be a URL such as http://HOST:PORT, not "a"',
    ],
    [mailWith({}), {}, 'mail.oauth2.client_secret is missing'],
    [mailWith({ user: undefined }), {}, 'mail.user is missing'],
    [mailWith({ password: 'a' }), {}, 'mail.oauth2 cannot be used together with a password'],
    [
      mailWith({ tls: 'none' }),
      { HOLDFAST_MAIL_CLIENT_SECRET: 'b' },
      'must not be "none", because the token',
    ],
    [mailWith({ oauth2: { ...oauth2, token_url: 'http://sso.example' } }), {}, 'must be an https URL'],
    ['{"mail": {"host": "a"}}', {}, 'mail.from is missing. It must be a string.'],
    ['{"mail": {"host": "a", "from": "me"}}', {}, 'mail.from must be an email address'],
    [
      '{"mail": {"host": "a", "from": "a@b", "user": "c", "password": "d", "tls": "none"}}',
      {},
      'mail.tls must not be "none", because the password',
    ],
    ['{"sign_in": {"ldap": {"url": "http://a", "base": "b"}}}', {}, 'sign_in.ldap.url must be ldaps://HOST'],
    ...['"role": "owner"', '"group": "ops"'].map((grant) => [
      `{"sign_in": {"ldap": {"url": "ldap://a", "base": "b", "groups": {"it": {${grant}}}}}}`,
      {},
      'sign_in.ldap.groups.it must be a full DN',
    ]),
    ['{"sign_in": {"ldap": {"url": "ldap://a"}}}', {}, 'sign_in.ldap.base is missing. It must be a string.'],
    [
      '{"sign_in": {"ldap": {"url": "ldap://a", "base": "b", "filter": "(a=b)(c=d)"}}}',
      {},
      'sign_in.ldap.filter must be a filter',
    ],
    [
      '{"sign_in": {"ldap": {"url": "ldap://a", "base": "b", "bind_dn": "c"}}}',
      {},
      'sign_in.ldap.password is missing',
    ],
    [
      '{"sign_in": {"ldap": {"url": "ldap://a", "base": "b", "tls": "none"}}}',
      {},
      'sign_in.ldap.tls must not be "none"',
    ],
    [
      '{"sign_in": {"passwords": "owners"}}',
      {},
      'sign_in.passwords is "owners", but there is no sign-in provider',
    ],
    [providerWith({ issuer: 'http://sso.example' }), {}, 'providers.0.issuer must be an https URL'],
    [providerWith({ groups: { a: { group: '#b' } } }), {}, 'providers.0.groups_claim is missing'],
    [
      providerWith({ issuer: 'https://accounts.google.com', parameters: { hd: 'example.org' } }),
      {},
      'providers.0.admit is missing, so anyone',
    ],
    [providerWith({ scopes: ['email'] }), {}, 'providers.0.scopes must contain "openid"'],
    [
      providerWith({ parameters: { state: 'a' } }),
      {},
      'parameters.state cannot be changed, because it is set by Holdfast itself',
    ],
    [providerWith({ id: 'Our SSO' }), {}, 'providers.0.id must contain only lowercase letters'],
    ['{"port": null}', {}, 'port must be a whole number'],
    ['{"web_port": 65536}', {}, 'web_port must be a whole number'],
    ['{"host": 5}', {}, 'host must be a string'],
    ['{"server_data": ""}', {}, 'server_data must not be empty'],
    ['{"peers": []}', {}, 'peers must specify'],
    ['{"web_addresses": [""]}', {}, 'web_addresses.0 must not be empty'],
    ['{"web_addresses": "http://a"}', {}, 'web_addresses must be a list'],
    ['{"web_addresses": ["http://a", "a.example:8080"]}', {}, 'web_addresses.1 must be a URL'],
    ['{"web_addresses": ["https://"]}', {}, 'web_addresses.0 must be a URL'],
    ['{"insecure": "yes"}', {}, 'insecure must be true or false'],
    ['{"tls": true}', {}, 'tls must specify the certificate files'],
    ['{"files": {"s3": {"endpoint": "s3.example"}}}', {}, 'files.s3.endpoint must be the URL of an S3'],
    ['{"files": {"s3": {"endpoint": "https://a", "bucket": "a/b"}}}', {}, 'files.s3.bucket must be the name'],
    [
      '{"files": {"s3": {"endpoint": "https://a", "bucket": "bbb", "access_key": "c"}}}',
      {},
      'files.s3.secret_key is missing. Set it here, in a file named by secret_key_file, or in the environment variable HOLDFAST_S3_SECRET_KEY.',
    ],
    [
      '{"files": {"s3": {"endpoint": "https://a", "bucket": "bbb", "access_key_file": "/nothing"}}}',
      {},
      'files.s3.access_key_file points to /nothing, which cannot be read: there is no such file',
    ],
    ['{"tls": {"cert": "a"}}', {}, 'tls.key is missing. It must be a string.'],
    ['{"tls": {"cert": "", "key": "b"}}', {}, 'tls.cert must not be empty'],
    ['{"tls": {"cert": "a", "key": "b", "cacert": "c"}}', {}, 'tls.cacert is not a known key'],
    ['{"limits": {"call": 1}}', {}, 'limits.call is not a known key'],
    ['{"limits": {"calls": 5}}', {}, 'limits.calls must be {"burst"'],
    [
      '{"limits": {"calls": {"burst": 5}}}',
      {},
      'limits.calls.per_minute is missing. It must be a whole number of at least 1, or false.',
    ],
    ['{"limits": {"calls": {"burst": 5, "per_minute": 5, "x": 5}}}', {}, 'limits.calls.x is not a known key'],
    ['{"limits": {"streams": 0}}', {}, 'limits.streams must be a whole number of at least 1'],
    ['{"limits": {"slow_reader_seconds": 0}}', {}, 'limits.slow_reader_seconds must be at least 1'],
    ['{"limits": 7}', {}, 'limits must be a JSON object'],
    ['{"trusted_proxies": ["proxy.example"]}', {}, 'trusted_proxies.0 must be an address'],
    ['{"trusted_proxies": ["10.0.0.0/33"]}', {}, 'trusted_proxies.0 must be an address'],
    ['{"trusted_proxies": "10.0.0.1"}', {}, 'trusted_proxies must be a list'],
    ['[]', {}, 'must be a JSON object'],
    ['{', {}, 'is not valid JSON'],
    ['', {}, 'is empty'],
    ['{"sign_in": {},\n"sign_in": {}}', {}, 'line 1: sign_in appears again on line 2'],
    ['{"server_data": "a",\n"server_data": "b"}', {}, 'line 1: server_data appears again on line 2'],
    ['{"limits": {"calls": false, "calls": false}}', {}, 'limits.calls appears again'],
    ['{"sign_in": {"providers": [{"id": "a", "id": "b"}]}}', {}, 'sign_in.providers.0.id appears again'],
    [
      '{\r\n  // Both.\r\n  "port": 1\r\n  "web_port": 2\r\n}',
      {},
      'line 4: "web_port" needs a comma before it',
    ],
    ['{\n  port: 1 }', {}, 'line 2: port is not a valid key or value'],
    ['{\n  “port”: 1 }', {}, 'line 2: “port” is not a valid key'],
    ['{"server_data": "C:\\Program Files"}', {}, 'contains a single backslash'],
    ['{"server_data": "C:\\new"}', {}, 'server_data contains an invalid character'],
    ['{"port": 1 /* the one }', {}, 'starts a comment that is never closed'],
    ['{\n"host": "a",\n"prot": 1}', {}, 'line 3: prot is not a known key. Did you mean "port"?'],
    ['{"webPort": 1}', {}, 'webPort is not a known key. Did you mean "web_port"?'],
    ['{"limits": {\n"call": 1}}', {}, 'line 2: limits.call is not a known key. Did you mean "calls"?'],
    [
      '{"web_addresses": [\n"https://a",\n"https://b/chat"]}',
      {},
      'line 3: web_addresses.1 must not include a path',
    ],
    ['{"web_addresses": ["https://b/chat"]}', {}, 'The value is "https://b/chat"'],
    ['{"web_addresses": ["https://b/?chat"]}', {}, 'web_addresses.0 must not include a path'],
    ['{"server_addresses": ["b/chat:80"]}', {}, 'server_addresses.0 must be HOST:PORT, not "b/chat:80"'],
    ['{}', { CHAT_PORT: 'eighty' }, 'CHAT_PORT must be'],
    ['{}', { WEB_PORT: '65536' }, 'WEB_PORT must be'],
    ['{}', { RAFT_PORT: '-1' }, 'RAFT_PORT must be'],
    ['{}', { CHAT_PORT: '9', WEB_PORT: '9' }, 'web_port is the same'],
  ])('refuses %s with %j in one line that names what is wrong', (content, env, expected) => {
    const read = () => readConfig(fileWith(content), env);
    expect(read).toThrow(ConfigError);
    expect(read).toThrow(expected);
    expect(read).not.toThrow('\n');
  });

  const written = `{
  // Where clients connect.
  "port": "1234", /* and browsers */ "web_port": 80,
  "insecure": "true",
  "limits": { "streams": "false", "slow_reader_seconds": "1.5", },
  "server_data": "/data/Gespräche",
}`;
  const utf16 = (text: string) => Buffer.from(text, 'utf16le');
  it.each<[string, Buffer]>([
    ['UTF-8', Buffer.from(written)],
    ['UTF-8 with a mark', Buffer.from(`\uFEFF${written}`)],
    ['lines of Windows', Buffer.from(written.replaceAll('\n', '\r\n'))],
    ['UTF-16 with a mark', utf16(`\uFEFF${written}`)],
    ['UTF-16 with a mark, the other way round', utf16(`\uFEFF${written}`).swap16()],
  ])('takes what people write, in %s', (_, bytes) => {
    expect(readConfig(fileWith(bytes), {})).toEqual({
      ...defaults,
      port: 1_234,
      webPort: 80,
      insecure: true,
      limits: { ...defaultLimits, streams: undefined, slowReader: 1_500 },
      serverData: '/data/Gespräche',
    });
  });

  it('refuses another encoding, and names the line', () => {
    const read = () => readConfig(fileWith(Buffer.from(written, 'latin1')), {});
    expect(read).toThrow(/config\.json: line 6: the text is not encoded as UTF-8 or UTF-16\. Save the file/);
  });

  it('refuses UTF-16 without a mark', () => {
    for (const bytes of [utf16(written), utf16(written).swap16()])
      expect(() => readConfig(fileWith(bytes), {})).toThrow(
        /config\.json: .* without a byte order mark\. Save/,
      );
  });

  const peers = { node1: 'localhost:9888', node2: '[::1]:9889' };
  const cluster = (fields: object) => fileWith(JSON.stringify({ distributed_mode: true, peers, ...fields }));

  it('finds this node among the peers, and takes its Raft port from the environment', () => {
    expect(readConfig(cluster({}), {}, 'node1').cluster).toEqual({
      nodeId: 'node1',
      peers,
      raftHost: undefined,
      etcdProgram: undefined,
      quotaBytes: 8 * 1_024 ** 3,
    });
    const own = { raft_host: '0.0.0.0', etcd_program: '/opt/etcd', store_quota_bytes: 100_000_000 };
    expect(readConfig(cluster(own), { RAFT_PORT: '7' }, 'node2').cluster).toEqual({
      nodeId: 'node2',
      peers: { ...peers, node2: '[::1]:7' },
      raftHost: '0.0.0.0',
      etcdProgram: '/opt/etcd',
      quotaBytes: 100_000_000,
    });
  });

  it.each([
    ['zürich', '', { node2: 'zürich' }],
    [{ node1: 'a', node2: 'b' }, '', { node1: 'a', node2: 'b' }],
    [{ node1: 'a', node2: 'b' }, 'c', { node1: 'a', node2: 'c' }],
    [undefined, 'c', { node2: 'c' }],
  ])('reads the site %j with HOLDFAST_SITE=%s', (site, own, expected) => {
    const config = readConfig(cluster({ site }), { HOLDFAST_SITE: own }, 'node2');
    expect(Object.fromEntries(config.cluster?.sites ?? [])).toEqual(expected);
  });

  it.each([
    [{}, {}, undefined, 'Add --node-id with one of these IDs: node1, node2'],
    [{}, {}, 'node3', '--node-id: node3 is not one of the peers (node1, node2)'],
    [{ distributed_mode: false }, {}, 'node1', 'distributed_mode must be true'],
    [{ distributed_mode: undefined }, {}, undefined, 'distributed_mode is missing. Set it to true'],
    [{ peers: undefined }, {}, 'node1', 'peers is missing'],
    [{ peers: {} }, {}, 'node1', 'peers is missing'],
    [{ peers: { a: 'x:1', b: 'x:1' } }, {}, 'a', 'peers gives a and b the same address x:1'],
    [{ peers: { a: 'x:1', b: 'x:2' } }, { RAFT_PORT: '2' }, 'a', 'peers gives a and b the same address x:2'],
    [{ peers: { a: 'x' } }, {}, 'a', 'peers.a must be HOST:PORT'],
    [{ peers: { a: 'x:99999' } }, {}, 'a', 'peers.a must have a port'],
    [{ peers: { 'a/b': 'x:1' } }, {}, 'a', 'peers.a/b is not a valid node ID'],
    [{ tls: { cert: 'a', key: 'b' } }, {}, 'node1', 'tls.ca is missing'],
    [{ raft_tls: { cert: 'a', key: 'b' } }, {}, 'node1', 'raft_tls.ca is missing'],
    [{ store_quota_bytes: 5 }, {}, 'node1', 'store_quota_bytes must be at least'],
    [{ server_addresses: ['a.example'] }, {}, 'node1', 'server_addresses.0 must be HOST:PORT'],
    [{ site: '' }, {}, 'node1', 'site must be a name of up to 63'],
    [{ site: ['a'] }, {}, 'node1', 'site must be a site name, or one name per node'],
    [{ site: { node2: 5 } }, {}, 'node1', 'site.node2 must be a name of up to 63'],
    [{ site: { berlin: ['node1'] } }, {}, 'node1', 'site.berlin is not one of the peers (node1, node2)'],
    [{}, { HOLDFAST_SITE: 'a\nb' }, 'node1', 'HOLDFAST_SITE must be a name'],
    [{}, { RAFT_PORT: '0' }, 'node1', 'RAFT_PORT must be'],
  ])('refuses the cluster %j with %j as %s in one line', (fields, env, nodeId, expected) => {
    const read = () => readConfig(cluster(fields), env, nodeId);
    expect(read).toThrow(ConfigError);
    expect(read).toThrow(expected);
    expect(read).not.toThrow('\n');
  });

  it('refuses a file that is not there', () => {
    expect(() => readConfig('/no/such/file.json', {})).toThrow(
      '/no/such/file.json cannot be read: there is no such file',
    );
    expect(() => readConfig('/', {})).toThrow('/ cannot be read: it is a folder');
  });
});
