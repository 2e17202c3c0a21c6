import { maxFiles } from '../../../model/file-name.js';
import {
  notedFile,
  type ChangesOutcome,
  type ImportChanges,
  type ImportedAccount,
} from '../../../model/imports.js';
import { maxTextBytes } from '../../../model/limits.js';
import type { Put } from '../../../storage/kv/store.js';
import type { Attachments } from '../../../chat/attachments/attachments.js';
import { readGroup, readMembers } from '../../../chat/commits/groups/group-state.js';
import { maxEdits } from '../../../chat/commits/messages/log-commit-builder.js';
import { MessageCommitBuilder } from '../../../chat/commits/messages/message-commit-builder.js';
import { maxEmojis } from '../../../chat/commits/messages/reaction-change.js';
import { nothingReferenced } from '../../../chat/commits/messages/referenced-messages.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { isGroupId } from '../../../chat/context/ids.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import { readDirect } from '../../../chat/membership/direct-records.js';
import { readMessages } from '../../../chat/message-log/message-log.js';
import { isVoteKey } from '../../../chat/message-log/votes.js';
import { foldUsername } from '../../../chat/people/username.js';
import { fileWrites } from '../../../chat/tables/attached-file.js';
import { isImported } from '../../../chat/tables/imported-id.js';
import { tables } from '../../../chat/tables/tables.js';
import { optimistically } from '../../../chat/store-access/optimistic.js';
import { tryTransact, type Transaction } from '../../../chat/store-access/transaction.js';
import { requireValid } from './import-checks.js';
import { isShut } from './imported-directs.js';
import { rowOf, type ImportedMembers } from './imported-members.js';

/** A conversation at one revision of its head. `numbers`: of the request's people; undefined: it has none yet. */
type Head = {
  readonly deletions: number;
  readonly numbers: readonly (number | undefined)[];
  /** Also checks that the head is unchanged. */
  readonly put: (tx: Transaction, deletions: number) => void;
};

/** What an import has put before the text of a message that came late. */
const before = /^\[\d{4}-\d\d-\d\d \d\d:\d\d UTC\]\n/;

/**
 * Adds what has happened to a message in the other chat since it was imported, reactions that did not fit into its
 * commit, and files that were left out. Like a writer on another node, it checks the conversation's head.
 */
export class ImportedChanges {
  constructor(
    private readonly context: Pick<ChatContext, 'store' | 'now'>,
    private readonly members: ImportedMembers,
    private readonly attachments: Attachments,
  ) {}

  /** Throws CONVERSATION_NOT_FOUND or MESSAGE_NOT_FOUND. */
  async apply(id: string, request: ImportChanges): Promise<ChangesOutcome> {
    const { store } = this.context;
    const { seq, people, validateOnly } = request;
    return optimistically(async () => {
      const head = await (isGroupId(id) ? this.readGroup(id, people) : this.readDirect(id, people));
      const { draft, outcome: changed } = await this.draft(id, request, head);
      const fileRows = await this.addFile(id, request, head, draft);
      const lines = draft.get(seq).record.text?.split('\n') ?? [];
      const missingFiles = lines.flatMap((line) => notedFile(line) ?? []);
      const outcome = { ...changed, fileAdded: fileRows.length > 0, missingFiles };
      if (validateOnly || !draft.changed) return outcome;
      const missing = people.filter((_, i) => head.numbers[i] === undefined);
      await this.members.introduce(id, missing);
      if (missing.length > 0) return undefined;
      const deletions = draft.log(seq, head.deletions + 1);
      const { ok } = await tryTransact(store, (tx) => {
        tx.include({ writes: [...draft.writes, ...fileRows] });
        head.put(tx, deletions);
      });
      return ok ? outcome : undefined;
    });
  }

  private async draft(id: string, { seq, people, reactions, text, editTime }: ImportChanges, head: Head) {
    const { store, now } = this.context;
    const wanted = reactions.flatMap(({ emoji, people: who }) =>
      who.map((one) => ({ emoji, accountId: people[one]?.accountId ?? '', number: head.numbers[one] ?? 0 })),
    );
    const { messages, beside } = await readMessages(
      store,
      [{ id, from: seq }],
      [
        tables.annotation.at(id, seq),
        wanted.map(({ emoji, accountId }) => tables.reacted.at(id, accountId, seq, emoji)),
      ],
    );
    const message = messages[0]?.[0];
    if (!message || !isImported(message.record)) throw new ChatError('MESSAGE_NOT_FOUND');
    const [stored, reacted] = beside;
    const annotations = new Map(stored ? [[seq, stored.record]] : []);
    const draft = new MessageCommitBuilder(id, {
      ...nothingReferenced,
      messages: new Map([[seq, message]]),
      annotations,
    });
    const outcome = { added: 0, there: 0, edited: false };
    const { text: old, editTime: lastEdit, createTime } = message.record;
    if (old === null) return { draft, outcome };
    const { emojis, counts: stood, versions, optionIds } = draft.annotation(seq);
    const counts = new Map(emojis.map((emoji, i) => [emoji, stood[i] ?? 0]));
    for (const [i, { emoji, accountId, number }] of wanted.entries()) {
      if (message.record.content?.type === 'poll' && isVoteKey(emoji)) continue;
      if (reacted[i]) outcome.there += 1;
      else if (counts.has(emoji) || counts.size < maxEmojis) {
        const order = (counts.get(emoji) ?? 0) + 1;
        counts.set(emoji, order);
        draft.setReaction(accountId, seq, emoji, { order, number });
        outcome.added += 1;
      }
    }
    if (outcome.added > 0)
      draft.setAnnotation(seq, { emojis: [...counts.keys()], counts: [...counts.values()] });
    const time = Math.max(Math.min(editTime, now()), createTime);
    const whole = [
      (before.exec(old)?.[0] ?? '') + text,
      ...old.split('\n').filter((line) => notedFile(line) !== undefined),
    ].join('\n');
    outcome.edited =
      text !== '' &&
      // Another text would move the votes that people have given here.
      !optionIds &&
      editTime > lastEdit &&
      time > lastEdit &&
      whole !== old &&
      versions < maxEdits &&
      Buffer.byteLength(whole) <= maxTextBytes;
    if (outcome.edited) draft.edit(message, { text: whole, editTime: time });
    return { draft, outcome };
  }

  /** Returns the rows of the message's files, if it gets one. A note that the author has removed here brings no file. */
  private async addFile(
    id: string,
    { seq, people, file }: ImportChanges,
    head: Head,
    draft: MessageCommitBuilder,
  ): Promise<readonly Put[]> {
    if (!file) return [];
    const message = draft.get(seq);
    const { text, sender, files: old } = message.record;
    requireValid(head.numbers[0] === sender);
    const lines = text?.split('\n') ?? [];
    const at = lines.findLastIndex((line) => notedFile(line) === file.name);
    if (at < 0 || old.length >= maxFiles || old.some(([one]) => one === file.id)) return [];
    const files = [
      ...old,
      ...(await this.attachments.attach({ accountId: people[0]?.accountId ?? '' }, id, [file.id])),
    ];
    draft.rewrite(message, { text: lines.toSpliced(at, 1).join('\n'), files });
    return fileWrites(
      id,
      seq,
      files.map(([one]) => one),
    );
  }

  private async readGroup(id: string, people: readonly ImportedAccount[]): Promise<Head> {
    const { store } = this.context;
    const state = await readGroup(store, id);
    if (!state?.group) throw new ChatError('CONVERSATION_NOT_FOUND');
    const { head, members } = state;
    await readMembers(
      store,
      id,
      members,
      people.map(({ username }) => foldUsername(username)),
    );
    return {
      deletions: head.deletions,
      numbers: people.map((one) => rowOf({ member: (folded) => members.get(folded) }, one)?.number),
      put(tx, deletions) {
        tx.check(tables.groupHead.at(id), state);
        tx.put(tables.groupHead.at(id), { ...head, deletions });
      },
    };
  }

  private async readDirect(id: string, people: readonly ImportedAccount[]): Promise<Head> {
    const state = await readDirect(this.context.store, id);
    if (!state || isShut(state.head.record)) throw new ChatError('CONVERSATION_NOT_FOUND');
    const head = state.head.record;
    const numbers = people.map(({ accountId }) => state.info.record.memberIds.indexOf(accountId));
    requireValid(!numbers.includes(-1));
    return {
      numbers,
      deletions: head.deletions,
      put(tx, deletions) {
        tx.check(tables.head.at(id), state.head);
        tx.put(tables.head.at(id), { ...head, deletions });
      },
    };
  }
}
