import type { FaultKind } from '../faults/fault.js';
import { adminMutants } from './admin-mutants.js';
import { changeMutants } from './change-mutants.js';
import { encryptionMutants } from './encryption-mutants.js';
import { exchangeMutants } from './exchange-mutants.js';
import { forwardOnlyCommits, forwardingMutants } from './forwarding-mutants.js';
import { groupMutants } from './group-mutants.js';
import { hostMutants } from './host-mutants.js';
import type { Edit, Mutant } from './mutant.js';
import { packMutants } from './pack-mutants.js';
import { repairMutants } from './repair-mutants.js';
import { scheduledMutants } from './scheduled-mutants.js';
import { searchMutants } from './search-mutants.js';
import { threadMutants } from './thread-mutants.js';
import { urgentMutants } from './urgent-mutants.js';

const calm: readonly FaultKind[] = ['restart', 'kill'];

/**
 * Makes a node ignore the feed's reports about ended sessions. The feed would hide that a node trusts
 * sessions for too long, just as the limited trust would hide a late feed.
 */
const deafToEndings: Edit = {
  file: 'chat/create-core.js',
  find: 'blockCache, privacies, (sessionId) => sessions.noteEnding(sessionId),',
  replace: 'blockCache, privacies, () => undefined,',
};

export const mutants: readonly Mutant[] = [
  {
    name: 'acknowledge-before-commit',
    does: 'answers a send before the store has committed it',
    breaks: ['G1', 'G3', 'G4', 'G6'],
    faults: ['kill'],
    edits: [
      forwardOnlyCommits,
      {
        file: 'chat/writer/commit-queue.js',
        find: 'const begin = performance.now();',
        replace: 'draft.settle(); const begin = performance.now();',
      },
    ],
  },
  {
    name: 'drop-watch-event',
    does: 'loses one change of a hundred between the store and the subscribers',
    breaks: ['G5'],
    faults: calm,
    edits: [
      {
        file: 'storage/etcd/etcd-feed.js',
        find: 'value, revision } of events) {',
        replace: 'value, revision } of events) { if (Math.random() < 0.01) continue;',
      },
    ],
  },
  {
    name: 'retry-unknown-write',
    does: 'writes what has an unknown outcome again, blindly: without what it was built on',
    breaks: ['G1', 'G3', 'G4', 'G6', 'G7'],
    // With these faults, the leader commits what the node has proposed, but the answer is lost.
    faults: ['cut-in', 'pause'],
    edits: [
      forwardOnlyCommits,
      {
        file: 'storage/etcd/group-commit.js',
        find: 'await client.txnBytes(request, { deadline, signal: call.signal });',
        replace:
          'await client.txnBytes(request, { deadline, signal: call.signal }).catch(() => client.txnBytes(encodeBatch(batch.map(({ commit }) => ({ ...commit, checks: [] })), keyspace), { deadline: 3000 }));',
      },
    ],
  },
  {
    name: 'retry-without-looking',
    does: 'tries a send again without looking whether it is stored already',
    breaks: ['G3'],
    faults: calm,
    edits: [
      forwardOnlyCommits,
      {
        file: 'chat/writer/cached-log.js',
        find: 'index.addStored(state.head.seq)',
        replace: 'Promise.resolve((index.from = state.head.seq + 1))',
      },
      {
        file: 'chat/writer/takeover-preparer.js',
        find: 'this.busy.now.add(id);',
        replace: '',
      },
      {
        file: 'chat/writer/message-appender.js',
        find: 'await index.extendTo(near);',
        replace: 'index.from = Math.min(index.from, near);',
      },
    ],
  },
  {
    name: 'stale-read',
    does: 'reads what its own member has, without asking the majority',
    breaks: ['G6', 'G9', 'G7', 'G1'],
    faults: ['cut', 'cut-in', 'slow'],
    edits: [
      {
        file: 'storage/etcd/etcd-store.js',
        find: 'return { key: this.keyspace.toEtcd(request.key) };',
        replace: 'return { key: this.keyspace.toEtcd(request.key), serializable: true };',
      },
      {
        file: 'storage/etcd/etcd-store.js',
        find: '...this.keyspace.rangeToEtcd(request),\n            limit:',
        replace: '...this.keyspace.rangeToEtcd(request), serializable: true,\n            limit:',
      },
    ],
  },
  {
    name: 'no-read-barrier',
    does: 'serves the reads of a request from its own member without a barrier',
    breaks: ['G6', 'G9', 'G11'],
    faults: ['cut', 'cut-in', 'slow'],
    edits: [{ file: 'storage/kv/read-barrier.js', find: 'scope.arrival > this.confirmed', replace: 'false' }],
  },
  {
    name: 'ignore-head-check',
    does: 'appends without checking that the head is still the one it was numbered upon',
    breaks: ['G1', 'G3', 'G4'],
    faults: calm,
    edits: [
      forwardOnlyCommits,
      {
        file: 'chat/writer/commit-queue.js',
        find: 'context.store.commit({ checks, writes, reserve });',
        replace: 'context.store.commit({ checks: [], writes, reserve });',
      },
    ],
  },
  {
    name: 'reuse-account-id',
    does: 'gives an account of the same name the same id again',
    breaks: ['G7'],
    faults: calm,
    edits: [
      {
        file: 'features/identity/accounts/accounts.js',
        find: 'id: newAccountId(random),',
        replace: "id: Buffer.from(folded.padEnd(16, '.').slice(0, 16)).toString('base64url'),",
      },
    ],
  },
  {
    name: 'two-owners',
    does: 'creates an account without checking that the name is still free',
    breaks: ['G7'],
    faults: calm,
    edits: [
      {
        file: 'features/workspace/admin/insert-account.js',
        find: 'tx.check(place, undefined);',
        replace: '',
      },
    ],
  },
  {
    name: 'forget-message-ids',
    does: 'does not recognise a message that is sent again',
    breaks: ['G3'],
    faults: calm,
    edits: [
      {
        file: 'chat/commits/messages/sent-index.js',
        find: 'return this.seqs.get(nameOf(sender, clientMessageId));',
        replace: 'return undefined;',
      },
    ],
  },
  {
    name: 'lose-deletion',
    does: 'acknowledges a deletion for everyone and leaves the text',
    breaks: ['G8'],
    faults: calm,
    edits: [
      {
        file: 'chat/commits/messages/message-commit-builder.js',
        find: 'this.set({ ...putMessage(this.id, seq, erased), erase: true });',
        replace: '',
      },
    ],
  },
  {
    name: 'resurrect-message',
    does: 'writes a deleted message again with the next one that is sent',
    breaks: ['G8', 'G1'],
    faults: calm,
    edits: [
      {
        file: 'chat/writer/commit-queue.js',
        find: 'import { RecentMessages } from',
        replace: "import { putMessage } from '../message-log/message-log.js'; import { RecentMessages } from",
      },
      {
        file: 'chat/writer/commit-queue.js',
        find: 'const unsure = batch.unknown !== undefined;',
        replace:
          'const unsure = batch.unknown !== undefined; for (const message of named.messages.values()) if (message.record.text !== null) this.buried = message;',
      },
      {
        file: 'chat/writer/commit-queue.js',
        find: 'if (!draft.changed) {',
        replace:
          "if (this.buried && draft.changed && batch.operations.every(({ type }) => type === 'append')) draft.writes.push(putMessage(conversationId, this.buried.seq, this.buried.record));\n            if (!draft.changed) {",
      },
    ],
  },
  {
    name: 'trust-sessions-for-long',
    does: 'takes a session that was ended on another node for 30 s more, whatever the feed says',
    breaks: ['G6'],
    faults: calm,
    visitors: 4,
    edits: [
      deafToEndings,
      {
        file: 'chat/auth/sessions/session-store.js',
        find: 'const trustedFor = 1_000;',
        replace: 'const trustedFor = 30_000;',
      },
    ],
  },
  {
    name: 'trust-by-wall-clock',
    does: 'measures by the wall clock for how long a session is taken on trust, whatever the feed says',
    breaks: ['G6'],
    faults: ['clock'],
    visitors: 4,
    edits: [
      deafToEndings,
      {
        file: 'chat/auth/sessions/session-store.js',
        find: 'const started = this.context.elapsed();',
        replace: 'const started = Date.now();',
      },
      {
        file: 'chat/auth/sessions/session-store.js',
        find: 'new SessionReads(context.store, () => context.elapsed())',
        replace: 'new SessionReads(context.store, () => Date.now())',
      },
    ],
  },
  {
    name: 'keep-ended-session',
    does: 'acknowledges a logout and leaves the session',
    breaks: ['G6'],
    faults: calm,
    visitors: 4,
    edits: [
      {
        file: 'chat/auth/sessions/session-store.js',
        find: '[tables.session.at(accountId, sessionId)]',
        replace: "[tables.session.at(accountId, sessionId + '-')]",
      },
    ],
  },
  {
    name: 'cursor-goes-back',
    does: 'moves a read cursor back when an older message is marked',
    breaks: ['G6', 'G5'],
    faults: calm,
    edits: [
      {
        file: 'chat/conversations/conversation-store.js',
        find: 'if (seq <= before.readSeq && keepsMarks && answersRead === before.answersRead)',
        replace: 'if (false)',
      },
      {
        file: 'chat/conversations/conversation-store.js',
        find: 'seq > before.readSeq && (await cursorAt(',
        replace: '(await cursorAt(',
      },
    ],
  },
  {
    name: 'count-deleted-as-unread',
    does: 'counts what was deleted for oneself as unread',
    breaks: ['G6'],
    faults: calm,
    edits: [
      {
        file: 'chat/messages/delete-for-caller.js',
        find: 'hiddenUnread: entry.hiddenUnread + unread.length',
        replace: 'hiddenUnread: entry.hiddenUnread',
      },
    ],
  },
  {
    name: 'page-leaves-out',
    does: 'leaves a message out between two pages of the history',
    breaks: ['G6'],
    faults: calm,
    edits: [
      {
        file: 'chat/messages/message-store.js',
        find: 'const done = pagination.finish(page, ({ seq }) => [seq]);',
        replace: 'const done = pagination.finish(page, ({ seq }) => [forward ? seq + 1 : seq - 1]);',
      },
    ],
  },
  {
    name: 'resume-doubles',
    does: 'delivers the last event again to who resumes with its token',
    breaks: ['G5'],
    faults: calm,
    edits: [
      {
        file: 'chat/delivery/subscription.js',
        find: 'reached = ResumePosition.at(Math.max(batch.revision, this.caughtUp));',
        replace: 'reached = ResumePosition.at(batch.revision - 1);',
      },
    ],
  },
  {
    name: 'resume-skips',
    does: 'leaves out the first message for who resumes with cursors',
    breaks: ['G5'],
    faults: calm,
    edits: [
      {
        file: 'chat/delivery/catch-up.js',
        find: 'return seq + 1;',
        replace: 'return seq + 2;',
      },
    ],
  },
  {
    name: 'send-into-closed',
    does: 'takes messages to somebody whose account is deleted',
    breaks: ['G8'],
    faults: calm,
    edits: [
      {
        file: 'chat/commits/direct/direct-log.js',
        find: "if (head.closed)\n            throw new ChatError('CONVERSATION_CLOSED');",
        replace: '',
      },
    ],
  },
  {
    name: 'deny-unknown-outcome',
    does: 'says that a send was refused when its outcome is not known',
    breaks: ['G9', 'G3', 'G1'],
    // With this fault, the leader commits what the node has proposed, but the answer is lost.
    faults: ['cut-in'],
    edits: [
      forwardOnlyCommits,
      {
        file: 'chat/writer/commit-queue.js',
        find: "cause ? new ChatError('OUTCOME_UNKNOWN', { cause }) : error",
        replace: "cause ? new ChatError('CONTENDED', { cause }) : error",
      },
    ],
  },
  {
    name: 'wait-for-majority',
    does: 'waits for a majority instead of refusing',
    breaks: ['G9'],
    faults: ['cut'],
    edits: [
      { file: 'storage/etcd/budgets.js', find: 'commit: 3_000,', replace: 'commit: 30_000,' },
      { file: 'storage/etcd/budgets.js', find: 'read: 3_000,', replace: 'read: 30_000,' },
      { file: 'storage/etcd/budgets.js', find: 'leaderless: 2_000,', replace: 'leaderless: 30_000,' },
      { file: 'storage/etcd/budgets.js', find: 'unanswered: 2_800,', replace: 'unanswered: 30_000,' },
    ],
  },
  {
    name: 'stream-brings-deleted',
    does: 'brings a deleted text to who catches up',
    breaks: ['G8'],
    faults: calm,
    edits: [
      {
        file: 'chat/delivery/catch-up.js',
        find: 'for (const message of await this.views.show(access, shown, annotations)) {',
        replace:
          'const all = (globalThis.texts ??= new Map()); for (const { seq, record } of shown) if (record.text !== null) all.set(id + seq, record.text); const brought = shown.map((one) => ({ ...one, record: { ...one.record, text: all.get(id + one.seq) ?? one.record.text } })); for (const message of await this.views.show(access, brought, annotations)) {',
      },
    ],
  },
  {
    name: 'fail-one-operation',
    does: 'lists no messages on one of the nodes, and does all else',
    breaks: ['G2'],
    faults: ['kill', 'pause'],
    edits: [
      {
        file: 'transport/routes/message-routes.js',
        find: 'const { pageSize, pageToken } = request;',
        replace:
          "const { pageSize, pageToken } = request; if (process.argv.includes('node3')) throw new (await import('../../chat/errors/chat-error.js')).ChatError('STORE_UNAVAILABLE');",
      },
    ],
  },
  ...forwardingMutants,
  ...exchangeMutants,
  ...groupMutants,
  ...changeMutants,
  ...searchMutants,
  ...threadMutants,
  ...scheduledMutants,
  ...urgentMutants,
  ...adminMutants,
  ...packMutants,
  ...encryptionMutants,
  ...repairMutants,
  ...hostMutants,
];
