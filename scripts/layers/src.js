/**
 * Each folder of src/, with the folders that it may import. These rules hold for tests too.
 * @type {Record<string, string[]>}
 */
export const arrows = {
  api: [],
  model: [],
  wire: ['api', 'model'],
  platform: [],
  cluster: ['platform'],
  storage: ['cluster/etcd-client', 'platform'],
  chat: ['model', 'platform/jobs', 'platform/text', 'storage/blobs', 'storage/kv'],
  // The server's folders are for routes, and those of data for export lines.
  features: [
    'api',
    'chat',
    'data/export/format',
    'data/store-io',
    'server',
    'wire',
    'model',
    'platform/http2',
    'platform/jobs',
    'platform/text',
    'storage/blobs',
    'storage/kv',
  ],
  adapters: ['chat', 'features', 'model', 'platform', 'storage/blobs'],
  data: [
    'chat',
    'features',
    'model',
    'platform/folder',
    'platform/jobs',
    'platform/text',
    'storage/blobs',
    'storage/kv',
    'storage/lmdb',
  ],
  server: ['adapters', 'api', 'chat', 'cluster', 'data', 'features', 'model', 'platform', 'storage', 'wire'],
  client: ['api', 'model', 'platform/text', 'wire'],
  'client-node': ['api', 'client', 'model/content', 'platform/folder', 'platform/http2', 'wire'],
  library: ['client'],
  terminal: ['client', 'client-node', 'model/content'],
  cli: [
    // The services of the operator's socket, which the client library does not offer.
    'api/holdfast/internal',
    // Encrypted files are examined on the device.
    'adapters/pictures',
    'client',
    'client-node',
    'cluster/certs',
    'cluster/launcher',
    'data',
    'model/content',
    'model/i18n',
    'platform',
    'server',
    'terminal',
  ],
};

/** Folders of src/ that every folder may import, the web app too. */
export const everywhere = ['platform/retry'];

/** @type {import('../import-rules.js').Layers} */
export const layers = {
  'src/platform': [['.'], ['retry', 'text'], ['folder', 'http2', 'jobs', 'protobuf', 'tools']],
  'src/cluster': [['certs', 'etcd-client', 'names'], ['repair'], ['etcd-supervisor'], ['launcher']],
  'src/storage': [['blobs', 'kv'], ['etcd', 'lmdb'], ['etcd-files']],
  'src/storage/blobs': [['.'], ['contract', 's3']],
  'src/adapters': [
    ['outbound-http'],
    [
      'acme',
      'ldap',
      'link-previews',
      'oidc',
      'outgoing-hooks',
      'paging',
      'pictures',
      'push',
      'search-index',
      'smtp',
    ],
  ],
  'src/data': [['store-io'], ['backup', 'export', 'importers'], ['repository']],
  'src/data/importers': [['source'], ['mattermost', 'slack'], ['.']],
  'src/data/export': [['format'], ['parts'], ['read', 'write']],
};
