import type { Route } from '../../rpc/route.js';
import { closePoll } from './close-poll.js';
import { deleteMessages } from './delete-messages.js';
import { editMessage } from './edit-message.js';
import { getMessages } from './get-messages.js';
import { listChanges } from './list-changes.js';
import { listMessages } from './list-messages.js';
import { listPinned } from './list-pinned.js';
import { listReactions } from './list-reactions.js';
import { listReaders } from './list-readers.js';
import { listUnread } from './list-unread.js';
import { listVersions } from './list-versions.js';
import { listVoters } from './list-voters.js';
import { pinMessage } from './pin-message.js';
import { react } from './react.js';
import { reportMessage } from './report-message.js';
import { searchMessages } from './search-messages.js';
import { sendMessage } from './send-message.js';
import { signalTyping } from './signal-typing.js';
import { subscribe } from './subscribe.js';
import { vote } from './vote.js';

/** The methods of MessageService. */
export const messageRoutes: readonly Route[] = [
  closePoll,
  deleteMessages,
  editMessage,
  getMessages,
  listChanges,
  listMessages,
  listPinned,
  listReactions,
  listReaders,
  listUnread,
  listVersions,
  listVoters,
  pinMessage,
  react,
  reportMessage,
  searchMessages,
  sendMessage,
  signalTyping,
  subscribe,
  vote,
];
