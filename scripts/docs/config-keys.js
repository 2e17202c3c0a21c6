/**
 * The manual's description of each configuration key, by section and in the order of the tables. A second string says
 * what applies if the schema has no default. `KEY_file` shares the row of `KEY`. Links are relative to docs/admin.
 * @type {Record<string, Record<string, string | [meaning: string, fallback: string]>>}
 */
export const configKeys = {
  '': {
    host: 'address to listen on. With `0.0.0.0` or `::`, clients get the host name, a name from `tls`, or the address of a node in a cluster with `url`',
    port: 'gRPC port. Use 0 to pick a free port',
    web_port: 'web port. Use 0 to pick a free port',
    server_data:
      'data folder, created if it is missing. In a cluster, each node uses a subfolder named after its node ID',
    url: ["the workspace's [public URL](public-url.md), without a path", "each node's own address"],
    refuse_when_cut_off: [
      'whether a [node that cannot reach a majority](public-url.md#a-node-that-is-cut-off), or only partly works, closes its web port',
      'depends on the DNS records of `url`',
    ],
    dns: ['`true`, or [settings](configuration.md#dns): the nodes answer DNS for the host of `url`', 'off'],
    server_addresses:
      'gRPC addresses to announce to clients, as `HOST:PORT`. If empty, the nodes announce their own addresses',
    web_addresses:
      'web addresses to announce to clients, as URLs without a path. If empty, the nodes announce their own addresses',
    acme: ['[public certificates](tls.md#public-certificates) for `url`, renewed automatically', 'off'],
    tls: [
      '[certificates](tls.md#certificates) for client connections and for traffic between nodes',
      'no encryption',
    ],
    raft_tls: ['separate certificates for the ports that are only used between nodes', 'same as `tls`'],
    insecure: 'allow unencrypted connections on addresses that other machines can reach',
    trusted_proxies:
      'addresses or networks (`10.0.0.0/8`) of trusted [proxies](tls.md#reverse-proxy). Their `X-Forwarded-For` header is honored on both ports',
    distributed_mode: ['run as a node in a [cluster](cluster.md). Required if `peers` is set', '`false`'],
    node: [
      "[this node's ID and address](configuration.md#node), written by `init` or `join`. Replaces `peers`",
      'none',
    ],
    peers: 'the Raft address of every node, by node ID',
    raft_host: ['address that the Raft port listens on', 'the host in `peers`'],
    peer_port: [
      'port for files and other requests [between nodes](cluster.md#between-the-nodes)',
      '9889 with `node`, otherwise same as `port`',
    ],
    site: "this node's [site](cluster.md#sites), or a map from node IDs to sites. A name has up to 63 letters, digits, `.`, `_` and `-`, and is not case-sensitive",
    etcd_program: ['path to the [etcd](install.md#etcd) binary', 'found automatically'],
    store_quota_bytes: "[maximum size](storage.md#space) of a node's database, from 16 MiB to 8 GiB",
    await_restore: [
      'never serve an empty database. A cluster node waits for a [restore](backup.md#restore) or import, and a single server refuses to start',
      '`false`',
    ],
    backup: [
      '[scheduled backups](scheduled-backups.md), or `false` for none',
      '[daily snapshots](daily-snapshots.md)',
    ],
    search: 'turn on search on this server and maintain a [search index](storage.md#search-index)',
    retention: ['[how long messages are kept](storage.md#retention)', 'forever'],
    packing: ['[compression of old messages](storage.md#packing)', 'on'],
    files: '[upload limits and S3 storage](file-storage.md)',
    limits: '[rate and connection limits](configuration.md#limits)',
    sign_in: ['[OpenID Connect](sign-in.md) and [LDAP](ldap.md)', 'local accounts'],
    push: ['[push notifications](notifications.md#push-notifications)', 'on'],
    mail: ['the [mail server](notifications.md#in-the-configuration-file)', 'the one set in the browser'],
    paging: ['[ntfy, Pushover, SMS and calls](paging.md) for urgent messages', 'the ones set in the browser'],
    alert_webhook: [
      'URL that receives [outage alerts](outage-alerts.md#add-a-webhook). Variable: `HOLDFAST_ALERT_WEBHOOK`',
      'none',
    ],
    heartbeat_url: [
      'URL that is [requested every minute](outage-alerts.md#set-up-a-heartbeat) while messages can be saved. Variable: `HOLDFAST_HEARTBEAT_URL`',
      'none',
    ],
    metrics_token: [
      'bearer token that [Prometheus](monitoring.md#prometheus) sends to read `/metrics`. Variable: `HOLDFAST_METRICS_TOKEN`',
      'none',
    ],
    calls: ['[voice and video calls](calls.md)', 'on'],
    link_previews: ['[link previews](configuration.md#link-previews)', 'off'],
    outgoing_proxy: ['[a proxy for requests to outside services](configuration.md#outgoing-proxy)', 'none'],
    bots: ['[outgoing requests from bots](configuration.md#bots)', 'on'],
  },
  dns: {
    port: 'port for DNS, over UDP and TCP. Traffic to port 53 must reach it',
    listen: ['IP addresses to answer DNS on', "the machine's addresses, beside a local resolver"],
    addresses: ["this node's public IPv4 and IPv6 addresses, at most 4. Set them behind NAT", 'detected'],
    resolver: [
      'IP address of the resolver for [checking the delegation](dns.md#check-the-delegation), with an optional port',
      "the machine's resolver",
    ],
  },
  acme: {
    directory: ["URL of the CA's ACME directory", "`HOLDFAST_ACME_DIRECTORY`, or Let's Encrypt"],
    email: ['contact email address to register with the CA', 'none'],
    ca: [
      'PEM file with the CA certificate for verifying the ACME server itself',
      'the CAs that Node.js trusts',
    ],
    http_port: 'port for ACME challenges and redirects to HTTPS. Traffic to port 80 must reach it',
  },
  node: {
    id: "the node's name in the cluster",
    address: "the node's Raft address, as `HOST:PORT`",
  },
  tls: {
    cert: "PEM file with the server's certificate, followed by any intermediates",
    key: "PEM file with the certificate's private key, without a passphrase",
    ca: [
      "PEM file of the certificate authority (CA) that signs the nodes' certificates",
      'required in a cluster',
    ],
  },
  limits: {
    account_creations: 'new accounts per IP address (per /64 network for IPv6)',
    failed_logins: 'failed sign-ins per IP address',
    calls: 'API requests per session',
    sends: 'messages per session',
    sent_bytes: 'bytes of message text per account',
    group_additions: 'people that one account adds to channels, including adding itself',
    session_streams: 'open subscriptions per session. Each account is also limited to 100 per node',
    streams: 'open subscriptions per node',
    address_connections: 'connections per IP address, across both ports. Trusted proxies are exempt',
    connections: 'connections per node',
    overload_delay_ms:
      'a node starts to [shed load](sizing.md#past-the-limit) when most requests are delayed by this long',
    slow_reader_seconds: 'disconnect a subscriber that has stopped reading for this long',
  },
  retention: {
    max_age_days: 'delete messages older than this',
    max_messages: 'keep only this many of the newest messages in each conversation',
  },
  packing: {
    enabled:
      'compress old messages into packs. If this is off, existing packs are still read, and still rewritten after deletions',
    keep_messages:
      'number of recent messages per conversation that stay in the database until they are a week old. After 30 seconds above 250 messages per second, a cluster keeps only an eighth as many',
    interval_seconds:
      'time between packing runs over all conversations, up to 7200. Growing conversations are checked every 20 s',
    keep_replaced_hours:
      'how long a replaced pack stays on disk, from 0.01 to 18. A backup or export must finish within this time',
    rest_ratio:
      'while people are sending messages, packing pauses for this multiple of the time it spent working, from 0 to 9',
  },
  files: {
    max_file_bytes: 'maximum size of a file, up to 2 GiB',
    max_person_bytes: "maximum total size of one person's uploads",
    s3: ['an [S3 bucket](file-storage.md#s3-storage)', "the nodes' disks"],
  },
  'files.s3': {
    endpoint: 'URL of the S3 service. Using `http://` for another machine requires `"insecure": true`',
    bucket: 'name of an existing bucket',
    region: "the bucket's region",
    access_key: 'access key ID. Variable: `HOLDFAST_S3_ACCESS_KEY`',
    secret_key: 'secret key. Variable: `HOLDFAST_S3_SECRET_KEY`',
    session_token: 'session token for temporary credentials. Variable: `HOLDFAST_S3_SESSION_TOKEN`',
    web_identity: [
      'assume a [role](file-storage.md#temporary-credentials) instead of using access keys',
      'none',
    ],
    prefix: 'prefix for all object names, such as `chat/`',
    path_style: 'use `https://s3.example/chat/…` rather than `https://chat.s3.example/…`',
    retire: "move all files from the bucket back to the nodes' disks",
  },
  'files.s3.web_identity': {
    token_file: ['file that contains the web identity token', '`AWS_WEB_IDENTITY_TOKEN_FILE`'],
    role_arn: ['the role to assume. Optional for MinIO if the token names a policy', '`AWS_ROLE_ARN`'],
    session_name: [
      "session name shown in the S3 provider's audit log",
      '`AWS_ROLE_SESSION_NAME`, or `holdfast`',
    ],
    sts_endpoint: [
      'URL of the Security Token Service (STS). For MinIO, use the same URL as `endpoint`. `http://` is only allowed for this machine, or for the host of an `http://` endpoint',
      '`AWS_ENDPOINT_URL_STS`, then `AWS_ENDPOINT_URL`, then (on AWS) the STS endpoint for `AWS_REGION` or `region`',
    ],
  },
  backup: {
    folder: 'folder for backups, created if it is missing. It must be outside `server_data`',
    s3: ['store backups in a [bucket](scheduled-backups.md#a-bucket) instead of `folder`', 'none'],
    recipients:
      'age public keys to encrypt backups to. Any one of the matching private keys can decrypt them',
    interval_hours: 'hours between backups, from 0.001 to 168',
    time_utc: 'time of day that the schedule is aligned to',
    keep: ['[which backups to keep](scheduled-backups.md#rotation)', 'see below'],
  },
  'backup.keep': {
    last: 'number of most recent backups to keep',
    daily: 'keep one backup per day (the last) for this many days',
    weekly: 'keep one backup per week for this many weeks',
    monthly: 'keep one backup per month for this many months',
  },
  'backup.s3': {
    endpoint: 'URL of the S3 service. Using `http://` for another machine requires `"insecure": true`',
    bucket: 'name of an existing bucket',
    region: "the bucket's region",
    access_key: 'access key ID. Variable: `HOLDFAST_BACKUP_S3_ACCESS_KEY`',
    secret_key: 'secret key. Variable: `HOLDFAST_BACKUP_S3_SECRET_KEY`',
    session_token: 'session token for temporary credentials. Variable: `HOLDFAST_BACKUP_S3_SESSION_TOKEN`',
    web_identity: [
      'assume a [role](file-storage.md#temporary-credentials) instead of using access keys',
      'none',
    ],
    prefix: 'folder in the bucket, such as `backups/`',
    path_style: 'use `https://s3.example/chat/…` rather than `https://chat.s3.example/…`',
  },
  push: {
    enabled: 'send push notifications',
    contact: [
      'how push services can contact you: `mailto:NAME@DOMAIN` or an `https` URL. Apple only accepts real addresses',
      'see below',
    ],
    allowed_addresses:
      'private addresses or networks that the server may send push notifications to, even without TLS',
  },
  mail: {
    host: 'host name of the SMTP server. DNS takes precedence over `/etc/hosts`',
    port: ['port of the SMTP server', '587; 465 with `tls`, 25 with `none`'],
    tls: '`starttls` (never falls back to plain text), `tls`, or `none` for a server on this machine',
    user: 'SMTP username',
    password: 'SMTP password. Variable: `HOLDFAST_MAIL_PASSWORD`',
    oauth2: ['authenticate with [OAuth2](notifications.md#oauth2) instead of a password', 'none'],
    from: 'sender address. Bounces go to this address, and Holdfast does not read them',
    after_hours: 'hours until a person is considered away, up to 720',
    digests_per_minute: [
      'emails a minute before unread-message emails and invitations wait. The default suits Exchange Online',
      '`25`',
    ],
    page: [
      'URL for links in emails, without a path. Choose one that always leads to a running node',
      '`url` if it is set. Otherwise the first web address, with two more as fallbacks',
    ],
  },
  'mail.oauth2': {
    token_url: 'URL of the token endpoint. It must use `https` unless it is on this machine',
    client_id: "the application's client ID",
    client_secret: "the application's client secret. Variable: `HOLDFAST_MAIL_CLIENT_SECRET`",
    refresh_token:
      "the mailbox's refresh token. If it is not set, Holdfast uses the client credentials grant. Variable: `HOLDFAST_MAIL_REFRESH_TOKEN`",
    scope: 'the scope to request',
  },
  paging: {
    ntfy: ['an [ntfy server](paging.md#ntfy)', 'off'],
    pushover: ['a [Pushover application](paging.md#pushover)', 'off'],
    twilio: ['a [Twilio account](paging.md#twilio) for SMS and calls', 'off'],
    callbacks: 'whether Pushover and Twilio can reach the workspace',
    callback_url: ['URL for all callbacks, without a path', '`url`, then the web addresses'],
  },
  'paging.ntfy': {
    url: 'URL of the ntfy server. Using `http://` for another machine requires `"insecure": true`',
    token: 'access token. Variable: `HOLDFAST_NTFY_TOKEN`',
    user: 'username, instead of a token',
    password: "the user's password. Variable: `HOLDFAST_NTFY_PASSWORD`",
  },
  'paging.pushover': {
    token: "the application's API token, which is required. Variable: `HOLDFAST_PUSHOVER_TOKEN`",
    url: "URL of Pushover's API",
  },
  'paging.twilio': {
    account_sid: 'the account SID',
    auth_token: "the account's primary auth token, which is required. Variable: `HOLDFAST_TWILIO_AUTH_TOKEN`",
    from: 'the Twilio number that SMS and calls come from',
    sms: 'offer SMS',
    voice: 'offer calls',
    url: "URL of Twilio's API",
  },
  calls: {
    enabled: 'allow calls',
    stun: 'STUN servers, which tell a device its public address',
    turn: 'TURN servers, which relay audio and video when devices cannot connect directly',
    turn_secret:
      "the TURN servers' shared secret (in coturn: `use-auth-secret` and `static-auth-secret`). Variable: `HOLDFAST_TURN_SECRET`",
    relay_only: "relay every call, so that participants cannot see each other's IP addresses",
  },
  outgoing_proxy: {
    url: [
      '`http://HOST:PORT` or `https://HOST:PORT`, with `USER:PASSWORD@` if the proxy needs them. Variable: `HOLDFAST_PROXY_URL`',
      'required',
    ],
    url_file: 'file that contains the URL',
    except: 'host names (with their subdomains), addresses and networks to connect to directly',
  },
  link_previews: {
    enabled: 'fetch link previews',
    allowed_addresses:
      'private addresses or networks that previews may be fetched from. Every user can then see the titles of pages at those addresses',
  },
  bots: {
    outgoing: 'allow [outgoing webhooks](../api/bots.md#outgoing-webhooks) and slash commands',
    allowed_addresses:
      'private addresses or networks that outgoing webhooks may connect to, even without TLS. Every channel owner can then send requests to those addresses',
  },
  sign_in: {
    providers: ['list of OpenID Connect providers', 'none'],
    passwords: 'who may sign in with a Holdfast password: `everybody` or `owners`',
    ldap: ['an [LDAP directory](ldap.md)', 'none'],
  },
  'sign_in.providers': {
    id: 'identifier for the provider in URLs and commands',
    name: 'provider name shown to users',
    issuer:
      'issuer URL, exactly as the provider reports it. It must use `https` unless it is on this machine',
    client_id: 'the client ID that the provider issued for Holdfast',
    client_secret: [
      "the client secret. Variable: `HOLDFAST_CLIENT_SECRET_ID`, where `ID` is the provider's `id` in capitals, with `-` replaced by `_`",
      'public client',
    ],
    scopes: [
      'scopes to request',
      '`["openid", "profile", "email"]`, and `offline_access` [where needed](sign-in.md#leavers)',
    ],
    parameters: 'extra parameters for the authorization request',
    username_claim: ['claim that new usernames are based on', '`preferred_username`'],
    groups_claim: "claim that lists a person's groups",
    missing_groups:
      'how to treat a missing groups claim: `none` means the person is in no groups, and `unknown` changes nothing',
    groups:
      "maps each of the provider's groups to a `role` (`administrator` or `owner`), a channel (`group`), a [`team`](teams.md#from-ldap-or-oidc), or a combination",
    admit: 'if not empty, only members of these groups can sign in',
    new_accounts: [
      'create an account when someone first signs in',
      '`true`, but `false` for a [public provider](sign-in.md#accounts-and-groups) without `admit`',
    ],
    suspend:
      '[suspend](sign-in.md#suspension) people when the provider rejects them. If `false`, they are only signed out, and existing suspensions remain',
    exclusive:
      "require this provider's users, except owners, to sign in through it. If `false`, their password or passkey keeps working after the provider disables them",
    max_leavers:
      'maximum number of people who lose the same thing at once. `false` confirms a [mass removal](sign-in.md#mass-removals)',
  },
  'sign_in.ldap': {
    name: "the directory's name in the audit log",
    url: '`ldaps://HOST` or `ldap://HOST`, with an optional port',
    tls: 'encryption for `ldap://` URLs: `starttls`, or `none` for a directory on this machine',
    ca: ["PEM file with the CA that signed the directory's certificate", 'the CAs that Node.js trusts'],
    bind_dn: [
      'service account used for searches. It only needs read access to the attributes below',
      'anonymous',
    ],
    password: "the service account's password. Variable: `HOLDFAST_LDAP_PASSWORD`",
    base: 'base DN to search for people',
    filter: 'LDAP filter for who may sign in. Accounts that no longer match are disabled',
    attributes: ['attribute names', 'see below'],
    groups:
      'maps each directory group to a `role` (`administrator` or `owner`), a channel (`group`, by its handle), a [`team`](teams.md#from-ldap-or-oidc), or a combination. Name the group by its DN. For a team only, a `cn` is enough',
    group_base: "base DN to search for groups by member. Use it if people's entries do not list their groups",
    new_accounts: 'create an account when someone first signs in',
    max_leavers:
      'maximum number of people who lose the same thing at once. `false` confirms a [mass removal](sign-in.md#mass-removals)',
  },
  'sign_in.ldap.attributes': {
    username: 'the username that people sign in with',
    display_name: 'the display name that others see',
    id: 'an identifier that never changes',
    groups: 'the groups that the person belongs to',
  },
};
