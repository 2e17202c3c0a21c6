import type { ContentInput } from '../../model/content/content.js';
import type { EditBase } from '../../model/edit-base.js';
import type { Message, MessageRequest } from '../context/types.js';
import type { EncryptedText } from './encrypted-text.js';

export type EditRequest = MessageRequest & {
  readonly text: string;
  /** A poll or a call, in place of `text`. */
  readonly content?: ContentInput | undefined;
  readonly encrypted?: EncryptedText | undefined;
  readonly clientEditId: string;
  readonly base?: EditBase | undefined;
  /** As in `SendRequest`. */
  readonly usesReserve?: boolean;
};

export type PinnedMessage = { readonly message: Message; readonly pinnedBy: string };

export type ReadablePinned = {
  readonly pinned: readonly PinnedMessage[];
  readonly unreadableSeqs: readonly number[];
};

export type ListedChanges = {
  readonly messages: readonly Message[];
  /** Pass this number as `after` to the next call. */
  readonly next: number;
  /** Whether there are further changes. */
  readonly more: boolean;
};
