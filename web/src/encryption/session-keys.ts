import type { ChatClient } from '../../../src/client/chat-client.js';
import type { Encryption } from '../../../src/client/encryption/encryption.js';
import type { SessionKeys } from '../session/app.js';
import { asClientError, dismissFailure, reportFailure } from './encryption-failure.js';
import { noteInUse } from './in-use.js';
import { keyDatabases, keysPrefix, supportsEncryption } from './key-databases.js';
import { noteLastDevice } from './last-device.js';

/** Milliseconds for which a response waits for its decryption. */
const timeout = 2_500;
const loaded = new WeakMap<ChatClient, Encryption>();

export const encryptionChunk = async () => {
  noteInUse();
  return import('./encryption-chunk.js');
};

/** Loads nothing until an encrypted conversation turns up, or the user asks for encryption. */
export const sessionKeys: SessionKeys = {
  open(client, accountId) {
    if (!supportsEncryption()) return;
    keyDatabases().then((names) => names.length > 0 && noteInUse(), noteInUse);
    let hasFailed = false;
    const load = async () => {
      const chunk = await encryptionChunk().catch((error: unknown) => {
        hasFailed = true;
        reportFailure(error);
        throw asClientError(error);
      });
      const created = chunk.createEncryption(client, accountId);
      loaded.set(client, created);
      if (hasFailed) {
        dismissFailure();
        client.extend(({ encryption }) => encryption.retry());
      }
      return created;
    };
    client.useEncryption({ load, timeout });
  },

  close(client) {
    dismissFailure();
    void loaded.get(client)?.close();
  },

  async forget(signedOutId) {
    noteLastDevice(false);
    const names = supportsEncryption() ? await keyDatabases().catch(() => []) : [];
    for (const id of new Set(names.map((name) => name.slice(keysPrefix.length).replace(/\/.*/, '')))) {
      const { BrowserStore } = await encryptionChunk();
      await new BrowserStore(id).clear({ keepTrust: id !== signedOutId });
    }
  },
};
