import type { EncryptionRecord, ReadMessage } from '../../history/encryption-record.js';
import type { Findings } from '../violation.js';
import { Entitlements, endOf, type Step, type Write } from './entitlements.js';

type Finding = readonly [step: EncryptionRecord, kind: string, what: string];
type Read = Step<'list' | 'listAll' | 'receive'>;

/** Checks G18. `isThorough`: the run was long enough for every kind of change. */
export function checkEncryption(
  records: readonly EncryptionRecord[],
  isThorough: boolean,
  findings: Findings,
): void {
  const facts = new Entitlements(records);
  for (const [step, kind, what] of [
    ...wrongReads(facts),
    ...leaks(facts),
    ...falseAlarms(facts),
    ...failures(facts),
  ]) {
    const who = ['device' in step ? step.device : '', step.op, 'place' in step ? `in ${step.place}` : ''];
    findings.add({
      promise: 'G18',
      kind,
      what: `${who.join(' ').trim()} at ${Math.round(step.start)} ${what}`,
      at: step.start,
    });
  }
  for (const what of unproven(facts, isThorough))
    findings.add({ promise: 'run', kind: 'encryption-unproven', what });
}

/** For each reason, how often a text was tried with keys that must not open it. */
export function forbiddenTries(records: readonly EncryptionRecord[]): string[] {
  const facts = new Entitlements(records);
  const writes = facts.of('send', 'edit');
  return facts
    .of('probe')
    .filter(({ opened }) => opened)
    .flatMap((probe) =>
      writes
        .filter(
          (write) =>
            write.place === probe.place && endOf(write) < probe.start && !facts.isLost(write, probe.start),
        )
        .flatMap((write) => facts.ban(probe, write) ?? []),
    );
}

function* wrongReads(facts: Entitlements): Generator<Finding> {
  const writes = facts.of('send', 'edit');
  for (const read of facts.of('list', 'listAll', 'receive')) {
    const { person, device, place, messages } = read;
    if (!messages) continue;
    const writesOf = (message: string) =>
      writes.filter((one) => one.message === message && one.place === place);
    // An event was decrypted at some time since its message was sent.
    const start =
      read.op === 'receive' ? (writesOf(messages[0]?.message ?? '')[0]?.start ?? read.start) : read.start;
    const span = { start, at: read.at };
    const membership = facts.membershipDuring(person, place, span);
    const isEntitled = membership !== undefined && facts.isReady(person, device, span);
    for (const [i, one] of messages.entries()) {
      const own = writesOf(one.message);
      if (messages.findIndex(({ message }) => message === one.message) < i)
        yield [read, 'repeated', `has ${one.message} twice`];
      if (one.text !== undefined) yield* wrongText(facts, read, one, own, start);
      else if (isEntitled && !own.some((write) => facts.mayLackKey(write, start)))
        yield [read, 'unreadable', `can't read ${one.message}: ${one.state}`];
    }
    if (read.op !== 'listAll' || !membership) continue;
    for (const write of writes) {
      const isOwed =
        write.op === 'send' &&
        write.place === place &&
        endOf(write) < start &&
        (place === 'all' || membership.added.at < write.start) &&
        !facts.isLost(write, start);
      if (isOwed && !messages.some(({ message }) => message === write.message))
        yield [read, 'missing', `lacks ${write.message}`];
    }
  }
}

function* wrongText(
  facts: Entitlements,
  read: Read,
  { message, text, state }: ReadMessage,
  writes: readonly Write[],
  start: number,
): Generator<Finding> {
  const kept = writes.filter((write) => write.start < read.at && !facts.isLost(write, start));
  const latest = kept.findLastIndex((write) => endOf(write) < start);
  if (state === 'plain' || !kept.slice(Math.max(0, latest)).some((write) => write.text === text))
    yield [read, 'wrong-text', `has "${text}" (${state}) for ${message}`];
}

function* leaks(facts: Entitlements): Generator<Finding> {
  const writes = new Map(facts.of('send', 'edit').map((write) => [write.text, write]));
  for (const probe of facts.of('probe')) {
    for (const text of probe.opened ?? []) {
      const write = writes.get(text);
      const ban = write && facts.ban(probe, write);
      if (ban) yield [probe, `${ban}-reads`, `decrypts "${text}"`];
    }
  }
}

function* falseAlarms(facts: Entitlements): Generator<Finding> {
  for (const step of facts.of('decide')) {
    const { about, standing, identity } = step;
    const resets = facts.of('reset').filter(({ start }) => start < step.at);
    const hasChanged =
      standing === 'changed' && identity > 0 && resets.some(({ person }) => person === about);
    // A device doesn't believe an addition that it first sees after the signer's key was retired.
    const lacksSigner = standing === 'unannounced' && identity >= 0 && resets.length > 0;
    if (!hasChanged && !lacksSigner)
      yield [step, 'false-alarm', `is asked about ${about} (${standing}, identity ${identity})`];
  }
}

/** Steps are repeated while the cluster is unavailable, so only a change of members or devices can make one fail. */
function* failures(facts: Entitlements): Generator<Finding> {
  for (const step of facts.of('send', 'edit', 'list', 'listAll', 'error')) {
    const { person, device, failure } = step;
    if (failure === undefined || !facts.isReady(person, device, step)) continue;
    if (step.op !== 'error') {
      const membership = facts.membershipDuring(person, step.place, step);
      // Somebody who was added again may no longer see their own message.
      if (!membership || (step.op === 'edit' && failure === 'MESSAGE_NOT_FOUND')) continue;
    }
    yield [step, 'failed', `fails: ${failure}`];
  }
}

function* unproven(facts: Entitlements, isThorough: boolean): Generator<string> {
  if (facts.of('finish').length === 0) {
    yield 'the encrypted workload ended before its last reads';
    return;
  }
  if (!facts.of('listAll').some(({ messages = [] }) => messages.some(({ text }) => text)))
    yield 'no encrypted message was read';
  if (!facts.of('probe').some(({ opened = [] }) => opened.length > 0))
    yield "the probe can't even decrypt with a member's keys";
  if (!isThorough) return;
  const tried = forbiddenTries(
    facts.of('send', 'edit', 'add', 'remove', 'leave', 'signOut', 'revoke', 'reset', 'probe'),
  );
  for (const ban of ['ended-device', 'removed-member', 'newcomer'])
    if (!tried.includes(ban)) yield `no message was tried with the keys of any ${ban}`;
}
