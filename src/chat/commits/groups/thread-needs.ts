import { isHandling } from '../messages/message-operations.js';
import type { ReferencedMessages } from '../messages/referenced-messages.js';
import type { MemberMention } from '../threads/blocked-mentions.js';
import type { ThreadBase, ThreadNeed } from '../threads/thread-base.js';
import type { GroupOperation } from './group-commit-builder.js';
import type { GroupState } from './group-state.js';

/** The threads that an operation may change. `state` has the members that the operation names. */
export function threadNeeds(
  operation: GroupOperation,
  { members, group }: GroupState,
  { messages }: ReferencedMessages,
): readonly ThreadNeed[] {
  const numbers = (names: readonly string[]) => names.flatMap((name) => members.get(name)?.number ?? []);
  if (operation.type === 'append') {
    const { thread, title, sender, mentioned, replyTo } = operation;
    const quoted = messages.get(replyTo)?.record;
    const stays = quoted !== undefined && title === '' && (quoted.thread > 0 || group?.topics === true);
    if (thread === 0 && !stays) return [];
    const people = [...numbers([sender.folded, ...mentioned]), ...(quoted ? [quoted.sender] : [])];
    return [{ seq: thread || replyTo, people, by: sender.folded }];
  }
  if (operation.type === 'delete') {
    return operation.seqs.flatMap((seq) => {
      const record = messages.get(seq)?.record;
      return record && (record.thread > 0 || record.title !== '') ? [{ seq, leaves: true }] : [];
    });
  }
  if (operation.type === 'edit') {
    const { seq, mentioned } = operation;
    return (messages.get(seq)?.record.thread ?? 0) > 0 ? [{ seq, people: numbers(mentioned) }] : [];
  }
  if (operation.type === 'answerUrgent' && isHandling(operation) && messages.has(operation.seq))
    return [{ seq: operation.seq, people: numbers([operation.sender.folded]), skipsRoot: true }];
  if (operation.type !== 'change') return [];
  const people = numbers(operation.names);
  return (operation.threads ?? []).map((need) => ({ people, ...need }));
}

/** The mentions by which an operation may make people follow a thread. `needs`, `base`: its threads. */
export function threadMentions(
  operation: GroupOperation,
  { members, group }: GroupState,
  { messages }: ReferencedMessages,
  needs: readonly ThreadNeed[],
  base: ThreadBase,
): readonly MemberMention[] {
  if (operation.type === 'delete') return [];
  const stored = needs.flatMap(({ seq, peopleOf = 0 }) => {
    const root = (base.messages.get(seq)?.record.thread ?? 0) || seq;
    const seqs = base.rows.get(root)?.seeded ? [peopleOf] : [peopleOf, root];
    return seqs.flatMap((one) => base.messages.get(one)?.record ?? []);
  });
  if (operation.type !== 'append' && operation.type !== 'edit') return stored;
  const isTitled = operation.type === 'append' && (operation.title !== '' || group?.topics === true);
  const sender = members.get(operation.sender.folded)?.number;
  if (sender === undefined || (needs.length === 0 && !isTitled)) return stored;
  const named = operation.mentioned.flatMap((name) => members.get(name)?.number ?? []);
  const quoted = operation.type === 'append' ? messages.get(operation.replyTo)?.record : undefined;
  return [...stored, { sender, mentions: quoted ? [...named, quoted.sender] : named }];
}
