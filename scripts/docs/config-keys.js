/**
 * The manual's description of each configuration key, by section and in the order of the tables. A second string says
 * what applies if the schema has no default. `KEY_file` shares the row of `KEY`. Links are relative to docs/admin.
 * @type {Record<string, Record<string, string | [meaning: string, fallback: string]>>}
 */
export const configKeys = {
  '': {
    host: 'listen address. With `0.0.0.0` or `::`, clients are told the host name, or with `tls` a name from the certificate',
    port: 'gRPC port; 0 picks a free one',
    web_port: 'web port; 0 picks a free one',
    server_data: 'data folder, created if missing. A cluster node uses a subfolder named after it',
    url: ['the [public URL](public-url.md) of the service, without a path', "each node's own address"],
    refuse_when_cut_off: [
      'a [node without a majority](public-url.md#a-node-that-is-cut-off) closes its web port',
      'by the records of `url`',
    ],
    server_addresses: "gRPC addresses announced to clients, as `HOST:PORT`. If empty, the nodes' own",
    web_addresses: "web addresses announced to clients, as URLs without a path. If empty, the nodes' own",
    acme: ['[public certificates](tls.md#public-certificates) for `url`, renewed automatically', 'off'],
    tls: ['[certificates](tls.md#certificates) for clients and between nodes', 'plain text'],
    raft_tls: ['certificates for the ports that only nodes use', 'same as `tls`'],
    insecure: 'allow plain text on addresses that other machines can reach',
    trusted_proxies:
      'addresses or networks (`10.0.0.0/8`) of [proxies](tls.md#reverse-proxy) whose `X-Forwarded-For` is trusted, on both ports',
    distributed_mode: [
      'run as a node of a [cluster](cluster.md). Must be stated if `peers` is set',
      '`false`',
    ],
    node: ['[a node](configuration.md#node) that `init` or `join` has made; it needs no `peers`', 'none'],
    peers: 'the Raft address of every node, by node id',
    raft_host: ['listen address of the Raft port', 'the host in `peers`'],
    peer_port: [
      'port for files and other requests [between nodes](cluster.md#between-the-nodes)',
      '9889 with `node`, otherwise same as `port`',
    ],
    site: "the node's [site](cluster.md#sites), or the sites by node id. Up to 63 letters, digits, `.`, `_` and `-`; case is ignored",
    etcd_program: ['path of [etcd](install.md#etcd)', 'found automatically'],
    store_quota_bytes: "[maximum size](storage.md#space) of a node's database, from 16 MiB to 8 GiB",
    await_restore: [
      'never serve an empty store: a node waits for a [restore](backup.md#restore) or import, and a single server does not start',
      '`false`',
    ],
    backup: ['[scheduled backups](scheduled-backups.md)', 'off'],
    search: 'offer search on this server, and keep an [index](storage.md#search-index)',
    retention: ['[how long messages are kept](storage.md#retention)', 'forever'],
    packing: ['[compression of old messages](storage.md#packing)', 'on'],
    files: '[upload limits and S3 storage](file-storage.md)',
    limits: '[rate and connection limits](configuration.md#limits)',
    sign_in: ['[OpenID Connect](sign-in.md) and [LDAP](ldap.md)', 'local accounts'],
    push: ['[push notifications](notifications.md#push-notifications)', 'on'],
    mail: ['[email about unread messages](notifications.md#email)', 'off'],
    calls: ['[voice and video calls](calls.md)', 'on'],
    link_previews: ['[link previews](configuration.md#link-previews)', 'off'],
    bots: ['[outgoing requests of bots](configuration.md#bots)', 'on'],
  },
  acme: {
    directory: ["URL of the CA's ACME directory", "`HOLDFAST_ACME_DIRECTORY`, or Let's Encrypt"],
    email: ['contact address for the CA', 'none'],
    ca: ["PEM file with the CA of the directory's own certificate", 'the CAs of Node.js'],
    http_port: "port for the CA's validation and for redirects. Port 80 must lead to it",
  },
  node: {
    id: "the node's name in its cluster",
    address: 'its Raft address, `HOST:PORT`',
  },
  tls: {
    cert: "PEM file with the server's certificate, followed by any intermediates",
    key: 'PEM file with its private key, without a passphrase',
    ca: [
      "PEM file of the certificate authority (CA) that signs the nodes' certificates",
      'required in a cluster',
    ],
  },
  limits: {
    account_creations: 'new accounts per address (for IPv6, per /64 network)',
    failed_logins: 'wrong usernames or passwords per address',
    calls: 'API requests per session',
    sends: 'messages per session',
    sent_bytes: 'bytes of text per account',
    group_additions: 'people that one account adds to groups, including itself',
    session_streams: 'open subscriptions per session. An account never has more than 100 on a node',
    streams: 'open subscriptions per node',
    address_connections: 'connections per address, on both ports together. Trusted proxies are exempt',
    connections: 'connections per node',
    overload_delay_ms: 'delay of most calls from which a node [sheds load](sizing.md#past-the-limit)',
    slow_reader_seconds: 'time after which a subscriber that reads nothing is disconnected',
  },
  retention: {
    max_age_days: 'delete messages older than this',
    max_messages: 'keep only this many of the newest messages in each conversation',
  },
  packing: {
    enabled: 'pack old messages. Existing packs are always read, and rewritten after deletions',
    keep_messages:
      "how many of a conversation's newest messages stay in the database until they are a week old",
    interval_seconds:
      'time between passes over all conversations, up to 7200. Growing ones are checked every 20 s',
    keep_replaced_hours:
      'how long a replaced pack stays on disk, from 0.01 to 18. A backup or export must finish within this time',
    rest_ratio: 'while people send messages, packing rests this many times as long as it works, from 0 to 9',
  },
  files: {
    max_file_bytes: 'maximum size of a file, up to 2 GiB',
    max_person_bytes: "maximum size of one person's uploads together",
    s3: ['an [S3 bucket](file-storage.md#s3-storage)', "the nodes' disks"],
  },
  'files.s3': {
    endpoint: 'URL of the store. `http://` to another machine needs `"insecure": true`',
    bucket: 'an existing bucket',
    region: "the bucket's region",
    access_key: 'access key id. Variable: `HOLDFAST_S3_ACCESS_KEY`',
    secret_key: 'secret key. Variable: `HOLDFAST_S3_SECRET_KEY`',
    session_token: 'for temporary keys. Variable: `HOLDFAST_S3_SESSION_TOKEN`',
    web_identity: ['a [role](file-storage.md#temporary-credentials) instead of keys', 'none'],
    prefix: 'prefix of all object names, such as `chat/`',
    path_style: 'use `https://s3.example/chat/…` rather than `https://chat.s3.example/…`',
    retire: 'move the files from the bucket back to the nodes',
  },
  'files.s3.web_identity': {
    token_file: ['file with the token', '`AWS_WEB_IDENTITY_TOKEN_FILE`'],
    role_arn: ['the role. MinIO needs none if the token names a policy', '`AWS_ROLE_ARN`'],
    session_name: ["name in the store's audit log", '`AWS_ROLE_SESSION_NAME`, or `holdfast`'],
    sts_endpoint: [
      'URL of STS; for MinIO, the same as `endpoint`. `http://` only to this machine or the host of an `http://` endpoint',
      '`AWS_ENDPOINT_URL_STS`, `AWS_ENDPOINT_URL`, or at AWS the STS of `AWS_REGION` or `region`',
    ],
  },
  backup: {
    folder: 'where backups go, outside `server_data`. Created if missing',
    s3: ['a [bucket](scheduled-backups.md#a-bucket) instead of `folder`', 'none'],
    recipients: 'public keys of age. Any one of their private keys can read the backups',
    interval_hours: 'hours between backups, from 0.001 to 168',
    time_utc: 'time of day from which the intervals count',
    keep: ['[which backups stay](scheduled-backups.md#rotation)', 'see below'],
  },
  'backup.keep': {
    last: 'the newest backups',
    daily: 'the last backup of this many days',
    weekly: 'the same for weeks',
    monthly: 'the same for months',
  },
  'backup.s3': {
    endpoint: 'URL of the store. `http://` to another machine needs `"insecure": true`',
    bucket: 'an existing bucket',
    region: "the bucket's region",
    access_key: 'access key id. Variable: `HOLDFAST_BACKUP_S3_ACCESS_KEY`',
    secret_key: 'secret key. Variable: `HOLDFAST_BACKUP_S3_SECRET_KEY`',
    session_token: 'for temporary keys. Variable: `HOLDFAST_BACKUP_S3_SESSION_TOKEN`',
    web_identity: ['a [role](file-storage.md#temporary-credentials) instead of keys', 'none'],
    prefix: 'folder in the bucket, such as `backups/`',
    path_style: 'use `https://s3.example/chat/…` rather than `https://chat.s3.example/…`',
  },
  push: {
    enabled: 'send push notifications',
    contact: [
      'how push services can reach you: `mailto:NAME@DOMAIN` or an `https` URL. Apple accepts only real ones',
      'see below',
    ],
    allowed_addresses: 'private addresses or networks that servers may push to, also without TLS',
  },
  mail: {
    host: 'the SMTP server. DNS takes precedence over `/etc/hosts`',
    port: ['its port', '587; 465 with `tls`, 25 with `none`'],
    tls: '`starttls` (never falls back to plain text), `tls`, or `none` for a server on this machine',
    user: 'SMTP username',
    password: 'its password. Variable: `HOLDFAST_MAIL_PASSWORD`',
    oauth2: ['[OAuth2](notifications.md#oauth2) instead of a password', 'none'],
    from: 'the sender. Bounces go there, and Holdfast does not read them',
    after_hours: 'hours after which a person counts as away, up to 720',
    digests_per_minute: [
      'maximum rate of emails about unread messages. The default suits Exchange Online',
      '`25`',
    ],
    page: [
      'URL that emails link to, without a path: ideally one that always leads to a running node',
      '`url`, or else the first web address with two more as fallbacks',
    ],
  },
  'mail.oauth2': {
    token_url: 'the token endpoint: `https`, or on this machine',
    client_id: "the application's id",
    client_secret: 'its secret. Variable: `HOLDFAST_MAIL_CLIENT_SECRET`',
    refresh_token:
      "the mailbox's refresh token; without one, the client credentials grant is used. Variable: `HOLDFAST_MAIL_REFRESH_TOKEN`",
    scope: 'the scope to request',
  },
  calls: {
    enabled: 'allow calls',
    stun: 'servers that tell a device its public address',
    turn: 'servers that relay media between devices that cannot reach each other',
    turn_secret:
      'their shared secret (coturn: `use-auth-secret`, `static-auth-secret`). Variable: `HOLDFAST_TURN_SECRET`',
    relay_only: "always relay, so that participants do not learn each other's IP addresses",
  },
  link_previews: {
    enabled: 'fetch previews',
    allowed_addresses:
      'private addresses or networks to fetch from. Every user can then see the titles of pages there',
  },
  bots: {
    outgoing: 'allow [outgoing hooks](../api/bots.md#outgoing-hooks) and slash commands',
    allowed_addresses:
      'private addresses or networks that hooks may reach, also without TLS. Every group owner can then send requests there',
  },
  sign_in: {
    providers: ['list of OpenID Connect providers', 'none'],
    passwords: 'who may sign in with a Holdfast password: `everybody` or `owners`',
    ldap: ['an [LDAP directory](ldap.md)', 'none'],
  },
  'sign_in.providers': {
    id: 'name in URLs and commands',
    name: 'name that people see',
    issuer: 'issuer URL, exactly as the provider states it: `https`, or on this machine',
    client_id: "Holdfast's client id",
    client_secret: [
      'its secret. Variable: `HOLDFAST_CLIENT_SECRET_ID`, with the `id` in capitals and `_` for `-`',
      'public client',
    ],
    scopes: 'scopes to request',
    parameters: 'extra parameters of the authorization request',
    username_claim: ['claim from which new usernames are made', '`preferred_username`'],
    groups_claim: "claim that lists a person's groups",
    missing_groups: 'what a missing groups claim means: `unknown` changes nothing, `none` means no groups',
    groups:
      "maps the provider's groups to a `role` (`administrator` or `owner`), a Holdfast `group`, a [`team`](teams.md#from-ldap-or-oidc), or several",
    admit: 'if not empty, only members of these groups can sign in',
    new_accounts: ['create an account at the first sign-in', '`true`'],
    suspend:
      '[suspend](sign-in.md#suspension) people whom the provider refuses. With `false` they are only signed out; existing suspensions stay',
    exclusive:
      'its people, except owners, have no other way to sign in. With `false`, a password or passkey still works after the provider disables them',
  },
  'sign_in.ldap': {
    name: "the directory's name in the audit log",
    url: '`ldaps://HOST` or `ldap://HOST`, with an optional port',
    tls: 'for `ldap://`: `starttls`, or `none` for a directory on this machine',
    ca: ["PEM file with the CA of the directory's certificate", 'the CAs of Node.js'],
    bind_dn: ['service account for searches. It only needs to read the attributes below', 'anonymous'],
    password: 'its password. Variable: `HOLDFAST_LDAP_PASSWORD`',
    base: 'base DN of the people',
    filter: 'who may sign in. People who stop matching are disabled',
    attributes: ['attribute names', 'see below'],
    groups:
      'maps directory groups to a `role` (`administrator` or `owner`), a Holdfast `group` by handle, a [`team`](teams.md#from-ldap-or-oidc), or several. A plain name matches every group with that `cn`, a DN only one',
    group_base: 'where to search for groups by member, if entries do not list their groups',
    new_accounts: 'create an account at the first sign-in',
    max_leavers: 'maximum number of accounts to disable at once',
  },
  'sign_in.ldap.attributes': {
    username: 'what people type to sign in',
    display_name: 'the name that others see',
    id: 'an identifier that never changes',
    groups: "the entry's groups",
  },
};
