import { withLocalReads } from '../../../storage/kv/read-barrier.js';
import type { Key, Store } from '../../../storage/kv/store.js';
import { isSystemGroup, systemAccountId } from '../../context/system-ids.js';
import type { Message } from '../../context/types.js';
import { ChatError } from '../../errors/chat-error.js';
import type { GroupPeople } from '../../membership/group-people.js';
import type { StoredMessage } from '../../message-log/message-log.js';
import { toMessage } from '../../message-log/to-message.js';
import type { Writer } from '../../people/usernames.js';
import { readRow } from '../../store-access/read-rows.js';
import { tables } from '../../tables/tables.js';
import { blockOf, senderBlock } from '../../tables/sender-blocks.js';
import type { CommitBase } from '../messages/log-commit-builder.js';
import type { LogKind } from '../messages/log-kind.js';
import {
  appendWeight,
  changeWeight,
  changeWeightOf,
  changesUrgent,
  editBytes,
} from '../messages/message-operations.js';
import type { ReferencedMessages } from '../messages/referenced-messages.js';
import { readBlockedMentions } from '../threads/blocked-mentions.js';
import { readThreadBase } from '../threads/thread-base.js';
import { GroupCommitBuilder, type GroupOperation } from './group-commit-builder.js';
import { readGroup, readMembers, type GroupState } from './group-state.js';
import { threadMentions, threadNeeds } from './thread-needs.js';

/** Approximate maximum of members that a writer keeps in memory, including names that were not found. */
const keptMembers = 60_000;

/** The log of a group. Reads members only as they are needed. */
export class GroupLog implements LogKind<GroupState, GroupOperation> {
  readonly headKey: Key;

  constructor(
    private readonly store: Store,
    /** For the group's own rows, which the check of the head covers. */
    private readonly replica: Pick<Store, 'read'>,
    private readonly groupId: string,
    private readonly people: GroupPeople,
  ) {
    this.headKey = tables.groupHead.key(groupId);
  }

  /** Members come and go, so a refusal can be outdated. */
  answersByCurrentState(): boolean {
    return true;
  }

  async read(store: Pick<Store, 'read'>, before: GroupState | undefined): Promise<GroupState | undefined> {
    return readGroup(store, this.groupId, before);
  }

  async prepare(
    state: GroupState | undefined,
    operations: readonly GroupOperation[],
    named: ReferencedMessages,
    unsure: boolean,
  ): Promise<readonly GroupOperation[]> {
    if (state) {
      if (state.members.size > keptMembers) state.members.clear();
      await readMembers(this.replica, this.groupId, state.members, operations.flatMap(namesIn));
      const needsOf = operations.map((one) => threadNeeds(one, state, named));
      const needs = needsOf.flat();
      await this.readSenders(state, [
        ...operations.flatMap((one) => (one.type === 'delete' ? one.seqs : [])),
        ...needs.flatMap(({ seq, leaves }) => (leaves ? [seq] : [])),
      ]);
      const threads = await readThreadBase(this.replica, this.groupId, state, needs, named.messages);
      const mentioning = operations.flatMap((one, i) =>
        threadMentions(one, state, named, needsOf[i] ?? [], threads),
      );
      const peopleOf = async (numbers: readonly number[]) =>
        this.people.of(this.groupId, [], numbers, state.head.changes);
      state.threads =
        mentioning.length === 0
          ? threads
          : { ...threads, blocks: await readBlockedMentions(this.store, peopleOf, mentioning) };
      await this.readAuthors(state, operations, named);
    }
    const possible = await Promise.all(
      operations.map(async (operation) => {
        if (operation.type !== 'change' || !operation.prepare) return true;
        try {
          await operation.prepare(state);
          return true;
        } catch (error) {
          if (!(error instanceof ChatError)) throw error;
          operation.reject(unsure ? new ChatError('OUTCOME_UNKNOWN', { cause: error }) : error);
          return false;
        }
      }),
    );
    return operations.filter((_, i) => possible[i]);
  }

  draft(state: GroupState | undefined, base: CommitBase): GroupCommitBuilder {
    return new GroupCommitBuilder(state, base);
  }

  async senderOf(_: GroupState, { accountId, folded }: Writer): Promise<number> {
    // Don't cache this member in the state: a commit may change it during the read.
    const found = await readRow(this.store, tables.member.at(this.groupId, folded));
    return found?.record.accountId === accountId ? found.record.number : -1;
  }

  async toMessage({ head }: GroupState, { seq, record }: StoredMessage): Promise<Message> {
    const people = await this.people.of(this.groupId, [record], [], head.changes);
    return toMessage(this.groupId, seq, record, people);
  }

  weigh(operation: GroupOperation) {
    if (operation.type === 'change') return { operations: operation.weight, bytes: operation.weight * 300 };
    if (operation.type === 'append') {
      const { operations, bytes } = appendWeight(operation);
      const inThread = operation.thread > 0 || operation.title !== '' ? 3 : 0;
      const marks = 1 + inThread + operation.mentioned.length;
      return { operations: operations + marks, bytes: bytes + marks * 300 };
    }
    if (operation.type === 'edit') {
      const operations = changeWeight + 2 * operation.mentioned.length;
      return { operations, bytes: editBytes(operation) + operations * 300 };
    }
    if (operation.type !== 'delete') return { operations: changeWeightOf(operation), bytes: 1_000 };
    // Each message may be in a different row of senders, and an edited message or one with reactions has
    // further rows.
    return { operations: operation.seqs.length * 4 + 5, bytes: operation.seqs.length * 900 };
  }

  frees(operation: GroupOperation): boolean {
    return (
      operation.type === 'delete' ||
      (operation.type === 'change' && operation.frees) ||
      changesUrgent(operation) ||
      (isSystemGroup(this.groupId) && isSystemWork(operation))
    );
  }

  private async readAuthors(
    { head, authors }: GroupState,
    operations: readonly GroupOperation[],
    { messages }: ReferencedMessages,
  ): Promise<void> {
    authors.clear();
    const numbers = operations.flatMap((one) =>
      one.type === 'append' && !one.quietly ? (messages.get(one.replyTo)?.record.sender ?? []) : [],
    );
    if (numbers.length === 0) return;
    // Local reads include the head that this node has loaded, and the commit checks that head.
    const people = await withLocalReads(async () => this.people.of(this.groupId, [], numbers, head.changes));
    for (const number of numbers) authors.set(number, people(number));
  }

  /** Reads the rows of senders that change when these messages are deleted. */
  private async readSenders({ head, blocks }: GroupState, seqs: readonly number[]): Promise<void> {
    blocks.clear();
    const whole = Math.floor(head.seq / senderBlock);
    const wanted = [...new Set(seqs.map(blockOf))].filter((block) => block < whole);
    if (wanted.length === 0) return;
    const { results } = await this.replica.read(
      wanted.map((block) => ({ key: tables.senders.key(this.groupId, block) })),
    );
    wanted.forEach((block, i) => {
      const entry = results[i]?.[0];
      if (entry) blocks.set(block, tables.senders.decode(entry.value).senders);
    });
  }
}

/** Holdfast must be able to report that the store is full, and to create the channel for that. */
function isSystemWork(operation: GroupOperation): boolean {
  if (operation.type === 'change') return true;
  return (
    (operation.type === 'append' || operation.type === 'edit') &&
    operation.sender.accountId === systemAccountId
  );
}

function namesIn(operation: GroupOperation): readonly string[] {
  if (operation.type === 'change') return operation.names;
  if (operation.type === 'escalate') return [];
  if (operation.type === 'delete') return operation.sender ? [operation.sender.folded] : [];
  if (operation.type !== 'append' && operation.type !== 'edit') return [operation.sender.folded];
  return [operation.sender.folded, ...operation.mentioned.filter((name) => name !== '')];
}
