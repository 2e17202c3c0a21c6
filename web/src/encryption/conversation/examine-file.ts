import type { EncryptionHost } from '../../../../src/client/encryption/device-store.js';

export const examineFile: EncryptionHost['examine'] = async ({ bytes }) =>
  Promise.resolve({ bytes, type: 'application/octet-stream', width: 0, height: 0 });
