/** @type {import('../import-rules.js').Layers} */
export const layers = {
  'src/server': [
    ['clock', 'codec', 'config', 'health'],
    ['limits', 'process'],
    ['network'],
    ['peers'],
    ['acme', 'blobs', 'erasure', 'forwarding', 'leadership', 'pki'],
    ['enrolment', 'survivor'],
    ['repair'],
    ['status'],
    ['metrics', 'rpc'],
    ['auth', 'operator'],
    ['exchange'],
    ['grpc', 'slack'],
    ['backup', 'http'],
    ['direct-alerts', 'public-url', 'scheduled-backups'],
    ['backends', 'doctor', 'routes', 'setup'],
    ['.'],
    ['recovery'],
  ],
  'src/server/doctor': [['finding.ts', 'probes'], ['check-context.ts'], ['checks'], ['doctor.ts']],
};
