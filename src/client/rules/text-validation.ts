import { Code } from '@connectrpc/connect';
import { ClientError } from '../client-error.js';
import { maxTextBytes } from './limits.js';

export { aliasesOfAll, bareName, mentionOfAll, mentionedIn, online } from '../../model/markup/mentions.js';
export { isTakenFrom } from '../../model/threads.js';

/**
 * Throws the error that a server would return for this text (TEXT_MISSING, TEXT_TOO_LONG, TEXT_INVALID), so that its
 * writer can correct it at once, even offline.
 */
export function checkText(text: string): void {
  if (text === '') throw refused('TEXT_MISSING', 'The message is empty. Enter some text.');
  if (text.length > maxTextBytes || new TextEncoder().encode(text).length > maxTextBytes) {
    throw refused(
      'TEXT_TOO_LONG',
      'This message is longer than the limit of 16 KiB. Split it into shorter messages.',
    );
  }
  if (!text.isWellFormed()) {
    throw refused(
      'TEXT_INVALID',
      'The text contains a broken Unicode character (an unpaired surrogate). Remove it and try again.',
    );
  }
}

function refused(reason: string, message: string): ClientError {
  return new ClientError(Code.InvalidArgument, reason, message);
}
