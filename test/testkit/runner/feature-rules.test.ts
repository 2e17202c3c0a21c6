import { expect, it } from 'vitest';
import { errorsIn } from '../../../scripts/feature-rules.js';

const features = ['calls', 'drafts', 'reminders', 'saved-messages'];
const service = 'src/features/messaging/reminders/reminders.ts';
const feed = 'src/chat/delivery/feed.ts';
const reasons = 'src/chat/errors/service-reasons.ts';

it.each([
  [service, 'await store.commit(commit);', 'commits by hand'],
  [service, "const write = { type: 'put' as const, ...row };", 'builds a write'],
  [service, "const write = { type: 'delete', key };", 'builds a write'],
  [service, "const write = { type: 'deleteRange', ...range };", 'builds a write'],
  [service, "import { encodeKey as key } from '../../storage/kv/key-codec.js';", 'handles keys'],
  [service, "import type { Route } from '../../../rpc/route.js';", 'only routes'],
  [service, "await import('../../../export-format/line.js');", 'only export lines'],
  [feed, "import { x } from '../../features/messaging/reminders/tables.js';", 'imports a feature'],
  [feed, 'type SavedMessageEvent = object;', 'feature saved-messages'],
  [feed, 'const reason = `${name} REMINDERS_TOO_MANY`;', 'feature reminders'],
  [feed, 'const callId = onCall;', 'feature calls'],
  [feed, "if (change.type === 'draft') tell();", 'feature drafts'],
  [feed, "const text = 'Check your reminders.';", 'feature reminders'],
  [reasons, "const all = { REMINDERS_TOO_MANY: 'Delete one first.' };", 'feature reminders'],
  [reasons, "const kind = 'saved message';", 'feature saved-messages'],
])('%s may not have %s', (path, source, problem) => {
  expect(errorsIn(path, `\n${source}`, features)).toEqual([expect.stringMatching(`^${path}:2 .*${problem}`)]);
});

it.each([
  [service, "tx.put(place, { type: 'delete' });"],
  ['src/features/messaging/reminders/routes.ts', "import { unary } from '../../../rpc/route.js';"],
  ['src/features/messaging/reminders/export-lines.ts', "import { x } from '../../../export-format/line.js';"],
  [feed, 'const { onCallToken } = caller;'],
  [feed, 'await store.commit(remainder); // Such as reminders.'],
  ['src/chat/commits/groups/group-log.ts', 'draft.announce();'],
  [reasons, "const all = { STORE_FULL: 'There is no space. Delete some reminders.' };"],
])('%s may have %s', (path, source) => {
  expect(errorsIn(path, source, features)).toEqual([]);
});
