import type { Route } from '../../rpc/route.js';
import { getImported } from './get-imported.js';
import { importChanges } from './import-changes.js';
import { importEmoji } from './import-emoji.js';
import { importFile } from './import-file.js';
import { importGroup } from './import-group.js';
import { importMembers } from './import-members.js';
import { importMessages } from './import-messages.js';
import { importPeople } from './import-people.js';

/** The methods that take in the history of another chat. */
export const importRoutes: readonly Route[] = [
  getImported,
  importChanges,
  importEmoji,
  importFile,
  importGroup,
  importMembers,
  importMessages,
  importPeople,
];
