import { Code } from '@connectrpc/connect';
import { Observable } from '../../../src/client/async/observable.js';
import { ClientError } from '../../../src/client/client-error.js';
import { t } from '../i18n/translate.js';
import { showToast } from '../ui/feedback/toast.js';

let current = '';

/** The last failure that no screen was waiting for, or an empty text. `EncryptionNotes` shows it. */
export const encryptionFailure = new Observable(() => current);

export function reportFailure(error: unknown): void {
  const { message } = asClientError(error);
  // On phones, a conversation covers the notes.
  if (message !== current) showToast({ text: message });
  current = message;
  encryptionFailure.changed();
}

export function dismissFailure(): void {
  current = '';
  encryptionFailure.changed();
}

/** The library and the browser's storage throw errors of their own, which screens would not show. */
export function asClientError(cause: unknown): ClientError {
  if (cause instanceof ClientError) return cause;
  const detail = cause instanceof Error ? cause.message : String(cause);
  return new ClientError(Code.Unavailable, 'ENCRYPTION_FAILED', t('keys.failed', { detail }), { cause });
}
