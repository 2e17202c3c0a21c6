// Only people who use encryption download this file and what it imports (web/vite.config.ts).
import type { ChatClient } from '../../../src/client/chat-client.js';
import { Encryption } from '../../../src/client/encryption/encryption.js';
import { BrowserStore } from './browser-store.js';
import { examineFile } from './conversation/examine-file.js';
import { reportFailure } from './encryption-failure.js';

export { BrowserStore } from './browser-store.js';
export { ApproveDialog } from './screens/approve-dialog.js';
export { KeySettings } from './screens/key-settings.js';
export { KeysScreen } from './screens/keys-screen.js';
export { RecoveryKeyDialog } from './screens/recovery-key-dialog.js';
export { VerifyScreen } from './screens/verify-screen.js';

export function createEncryption(client: ChatClient, accountId: string): Encryption {
  cacheFiles();
  const store = new BrowserStore(accountId);
  return new Encryption(client, accountId, { store, examine: examineFile, onError: reportFailure });
}

/** Has the service worker cache the files for encryption, so that they load when the page's node is down. */
function cacheFiles(): void {
  if (!('serviceWorker' in navigator)) return;
  const ask = async () => (await navigator.serviceWorker.ready).active?.postMessage('encryption');
  void ask();
  // After an upgrade, the first one to be asked can be the previous version.
  navigator.serviceWorker.addEventListener('controllerchange', () => void ask());
}

export * from './conversation/conversation-parts.js';
