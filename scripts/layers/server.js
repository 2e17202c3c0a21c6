/** @type {import('../import-rules.js').Layers} */
export const layers = {
  'src/rpc': [['codec', 'limits'], ['.'], ['auth', 'http']],
  'src/transport': [
    ['exchange', 'network', 'routes'],
    ['peer-channel', 'slack'],
    ['grpc', 'http'],
  ],
  'src/node': [
    ['clock', 'conditions', 'public-url'],
    ['detours', 'erasure', 'peers'],
    ['blobs', 'dns', 'forwarding', 'leadership', 'pki'],
    ['acme', 'delegation', 'enrolment', 'survivor'],
    ['repair'],
    ['migrations', 'status'],
    ['backends', 'routes'],
  ],
  'src/operations': [
    ['direct-alerts', 'metrics', 'operator', 'routes'],
    ['backup', 'health'],
    ['scheduled-backups', 'setup'],
    ['doctor', 'import-process', 'recovery'],
    ['upgrade'],
    ['support'],
  ],
  'src/operations/doctor': [
    ['finding.ts', 'probes'],
    ['causes.ts', 'check-context.ts'],
    ['condition-findings.ts'],
    ['checks'],
    ['doctor.ts'],
  ],
};
