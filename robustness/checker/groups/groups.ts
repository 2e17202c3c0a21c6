import type { SeenGroup } from '../../history/group-record.js';
import type { Call, History } from '../../history/history.js';
import type { OperationName } from '../../history/record.js';
import { learn, type Deed } from '../facts.js';
import { chainsOf } from '../streams.js';
import type { Findings, Violation } from '../violation.js';
import { checkGroupLines } from './group-lines.js';
import { groupLogsOf, type GroupLog } from './group-log.js';
import { checkGroupStreams } from './group-streams.js';

/** Unread messages are counted up to this number. */
const mostCounted = 100;

type GroupCall = Call<
  Extract<OperationName, `${string}Group` | 'addMember' | 'removeMember' | 'setRole' | 'listMembers'>
>;

/** Checks all guarantees for groups. */
export function checkGroups(history: History, findings: Findings): void {
  const accounts = new Map(
    history.of('createAccount').flatMap(({ request, result }) => {
      return result.account ? [[request.username, result.account.id] as const] : [];
    }),
  );
  const chains = chainsOf(history, 'groups');
  for (const log of groupLogsOf(history)) {
    checkGroupLines(log, history, findings);
    checkGroupStreams(log, chains, findings);
    new GroupCheck(log, history, accounts, findings).run();
  }
}

class GroupCheck {
  private readonly deletions = new Map<number, Deed>();

  constructor(
    private readonly log: GroupLog,
    private readonly history: History,
    private readonly accounts: ReadonlyMap<string, string>,
    private readonly findings: Findings,
  ) {
    for (const call of history.of('deleteInGroup')) {
      const { group, seq } = call.request;
      if (call.outcome !== 'refused' && group === log.id) learn(this.deletions, seq, call);
    }
  }

  run(): void {
    for (const call of this.history.calls as readonly GroupCall[]) {
      if (!('group' in call.request) || call.request.group !== this.log.id) continue;
      if (call.outcome === 'refused') this.refused(call);
      if (call.outcome !== 'ok') continue;
      this.access(call);
      this.done(call);
      if (call.result.group) this.shown(call, call.result.group);
      if (call.request.op === 'listMembers') this.members(call);
    }
  }

  private found(promise: Violation['promise'], kind: string, call: GroupCall, what: string): void {
    const { id, request, start } = call;
    this.findings.add({ promise, kind, what: `${id} (${request.op} in ${this.log.id}) ${what}`, at: start });
  }

  /** G11: whoever gets an answer is a member at some moment of the call. */
  private access(call: GroupCall): void {
    const { account, op } = call.request;
    // These succeed for former members too: leaving is idempotent, and a message may have been sent before.
    if (op === 'leaveGroup' || op === 'sendToGroup') return;
    if (!this.log.some(call, (seq) => this.log.members(seq).has(account)))
      this.found('G11', 'group-outsider', call, `was answered to ${account}, who was out all the while`);
  }

  /** G6: a member during the whole call is never told that the group does not exist. */
  private refused(call: GroupCall): void {
    if (call.reason !== 'CONVERSATION_NOT_FOUND') return;
    const { account } = call.request;
    if (this.log.always(call, (seq) => this.log.members(seq).has(account)))
      this.found('G6', 'group-denied', call, `was refused to ${account}, who was in all the while`);
  }

  /** G1: an acknowledged change is in effect at some moment of the call. */
  private done(call: GroupCall): void {
    const { request } = call;
    const subject = 'username' in request ? (this.accounts.get(request.username) ?? '') : request.account;
    const holds = (seq: number) => {
      const role = this.log.members(seq).get(subject);
      if (request.op === 'removeMember' || request.op === 'leaveGroup') return role === undefined;
      if (request.op === 'setRole') return role === request.role;
      if (request.op === 'addMember' || request.op === 'joinGroup') return role !== undefined;
      return true;
    };
    if (!this.log.some(call, holds))
      this.found('G1', 'group-change-lost', call, `was acknowledged, and ${subject} was never so`);
  }

  /** G6 and G12: what a member sees of the group matches the log at that message number. */
  private shown(call: GroupCall, seen: SeenGroup): void {
    const { log } = this;
    const { headSeq } = seen;
    const { account } = call.request;
    const least = log.knownBefore(call.start);
    if (headSeq < least || headSeq > log.possibleAt(call.end)) {
      this.found('G6', 'group-head', call, `has the head at ${headSeq}, and ${least} was known before`);
      return;
    }
    const members = log.members(headSeq);
    if (members.size !== seen.members)
      this.found(
        'G6',
        'group-size',
        call,
        `counts ${seen.members} members at ${headSeq}, and there are ${members.size}`,
      );
    const role = members.get(account);
    if (role !== seen.role)
      this.found(
        'G6',
        'group-role',
        call,
        `shows ${account} as ${seen.role} at ${headSeq}, who is ${role ?? 'out'}`,
      );
    if (seen.estimated) return;
    const unread = this.count(call, seen, () => true);
    const mentions = this.count(call, seen, (to) => to.includes('*') || to.includes(account));
    for (const [what, shown, [from, to]] of [
      ['unread', seen.unread, unread] as const,
      ['mentions', seen.mentions, mentions] as const,
    ]) {
      if (shown < Math.min(from, mostCounted) || shown > Math.min(to, mostCounted))
        this.found(
          'G12',
          `group-${what}`,
          call,
          `counts ${shown} from ${seen.readSeq} to ${headSeq}: ${from} to ${to} are right`,
        );
    }
  }

  /** Returns the minimum and the maximum, because messages may be deleted during the call. */
  private count(
    { start, end, request: { account } }: GroupCall,
    { readSeq, headSeq }: SeenGroup,
    counts: (mentions: readonly string[]) => boolean,
  ): readonly [number, number] {
    let least = 0;
    let most = 0;
    for (let seq = readSeq + 1; seq <= headSeq; seq += 1) {
      const line = this.log.lines[seq];
      // Deleted messages don't show their mentions.
      const mentions = line?.deleted ? this.mentionsBefore(seq) : line?.mentions;
      if (!line || line.event || line.senderId === account || !counts(mentions ?? [])) continue;
      const deed = this.deletions.get(seq);
      if (!deed || deed.tried > end) least += 1;
      if (!deed || deed.done >= start) most += 1;
    }
    return [least, most];
  }

  private mentionsBefore(seq: number): readonly string[] {
    return this.log.sightings.find(({ line }) => line.seq === seq && !line.deleted)?.line.mentions ?? [];
  }

  /** G6: a list contains all members once, with their roles. */
  private members(call: GroupCall): void {
    const listed = call.result.members ?? [];
    const roles = new Map(listed.map(({ account, role }) => [account, role]));
    const matches = (seq: number) => {
      const members = this.log.members(seq);
      return (
        members.size === roles.size && [...members].every(([account, role]) => roles.get(account) === role)
      );
    };
    const text = listed.map(({ account, role }) => `${account} ${role}`).join(', ');
    if (roles.size !== listed.length)
      this.found('G6', 'member-doubled', call, `lists somebody twice: ${text}`);
    else if (!this.log.some(call, matches))
      this.found('G6', 'group-members', call, `lists what never was: ${text}`);
  }
}
