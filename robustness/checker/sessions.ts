import type { Call } from '../history/history.js';
import { fold } from './account-model.js';
import type { Facts } from './facts.js';
import type { Findings } from './violation.js';

/** Milliseconds for which other nodes may still accept a session after its end. */
const grace = 1_000;
/** Calls that only read. No node accepts them from a session that has ended. */
const reads: readonly string[] = ['getAccount', 'listSessions', 'listMessages', 'listConversations'];
/** Maximum number of sessions per account. */
const mostSessions = 100;

type End = { tried: number; done: number; node: number };

/**
 * Checks the stated exception of G6: the node that ends a session refuses it at once, and all others within a
 * second, or at once if it reads. Checks G1: sessions don't disappear unless somebody ends them.
 */
export function checkSessions(facts: Facts, findings: Findings): void {
  const { history } = facts;
  const ends = endsOf(history.calls);
  const logins = new Map(history.of('login').map((call) => [call.request.session, call]));
  for (const call of history.calls) {
    const { id, start, end, node, request, outcome, reason } = call;
    if (!('session' in request) || request.op === 'login') continue;
    const { session } = request;
    const over = ends.get(session);
    const known = logins.get(session);
    if (outcome === 'ok' && over && request.op !== 'subscribe') {
      const since = start - over.done;
      if (since > grace || (since > 0 && (reads.includes(request.op) || (node === over.node && node >= 0)))) {
        const what = `${id} was answered on node${node + 1}, though its session had ended ${Math.round(since)} ms before`;
        findings.add({ promise: 'G6', kind: 'session-over', what, at: start });
      }
    }
    if (reason !== 'SESSION_ENDED' && reason !== 'SESSION_EXPIRED') continue;
    if (known && (!over || over.tried > end))
      findings.add({
        promise: 'G1',
        kind: 'session-lost',
        what: `${id} was refused with ${reason}, though nobody has ended its session`,
        at: start,
      });
  }
  streams(facts, ends, findings);
  counts(facts, ends, logins, findings);
}

/** Once a session has been over for `grace`, its streams must not deliver messages that are sent later. */
function streams(facts: Facts, ends: ReadonlyMap<string, End>, findings: Findings): void {
  const sessions = new Map(facts.history.of('subscribe').map(({ id, request }) => [id, request.session]));
  for (const { id, at, event } of facts.history.events) {
    const over = ends.get(sessions.get(id) ?? '');
    if (!over || event.kind !== 'message') continue;
    const { conversation, seq } = event.message;
    const sent = facts.conversation(conversation)?.entries[seq]?.sending?.start ?? 0;
    if (sent <= over.done + grace) continue;
    const what = `${id} delivers message ${seq} of ${conversation}, though its session had ended before it was sent`;
    findings.add({ promise: 'G6', kind: 'session-over', what, at });
  }
}

/**
 * A list must contain all sessions that existed during the whole call, and none that did not exist at any
 * time of it.
 */
function counts(
  { history }: Facts,
  ends: ReadonlyMap<string, End>,
  logins: ReadonlyMap<string, Call<'login'>>,
  findings: Findings,
): void {
  for (const { id, start, end, request, outcome, result } of history.of('listSessions')) {
    if (outcome !== 'ok' || result.sessions === undefined) continue;
    const own = [...logins.values()].filter((login) => login.result.account?.id === request.account);
    const names = new Set(own.map((login) => fold(login.request.username)));
    let least = 0;
    let most = 0;
    for (const login of logins.values()) {
      const over = ends.get(login.request.session);
      const sure = login.result.account?.id === request.account;
      // If the login was not answered, only its name is known.
      const maybe = sure || (login.outcome === 'unknown' && names.has(fold(login.request.username)));
      if (sure && login.end < start && !(over && over.tried < end)) least += 1;
      // The client library may have logged in again when an answer was lost.
      if (maybe && login.start < end && !(over && over.done < start)) most += login.node < 0 ? Infinity : 1;
    }
    // At the limit, new sessions replace the oldest ones.
    if (most >= mostSessions || (result.sessions >= least && result.sessions <= most)) continue;
    const what = `${id} lists ${result.sessions} sessions: ${least} to ${most} are right`;
    findings.add({ promise: 'G6', kind: 'session-count', what, at: start });
  }
}

function endsOf(calls: readonly Call[]): Map<string, End> {
  const ends = new Map<string, End>();
  const learn = (session: string, { start, end, outcome, node }: Call) => {
    const done = outcome === 'ok' ? end : Infinity;
    const before = ends.get(session);
    if (!before) ends.set(session, { tried: start, done, node });
    else {
      before.tried = Math.min(before.tried, start);
      if (done < before.done) Object.assign(before, { done, node });
    }
  };
  const byAccount = new Map<
    string,
    { readonly session: string; readonly start: number; readonly end: number }[]
  >();
  const ids = new Map<string, string>();
  for (const { request, outcome, result, start, end } of calls) {
    if (request.op !== 'login' || outcome !== 'ok') continue;
    const account = result.account?.id ?? '';
    byAccount.set(account, [...(byAccount.get(account) ?? []), { session: request.session, start, end }]);
    ids.set(request.username, account);
  }
  for (const call of calls) {
    const { request, outcome, start } = call;
    if (outcome === 'refused') continue;
    if (request.op === 'logout') learn(request.session, call);
    else if (request.op === 'revoke') learn(request.ends, call);
    else if (request.op === 'disableAccount') {
      for (const login of byAccount.get(ids.get(request.username) ?? '') ?? []) {
        // Sessions that began after the account was enabled again continue.
        if (outcome === 'ok' && login.start > call.end) continue;
        learn(login.session, login.end < start ? call : { ...call, outcome: 'unknown' });
      }
    } else if (request.op === 'changePassword' || request.op === 'deleteAccount') {
      for (const { session, end } of byAccount.get(request.account) ?? []) {
        if (request.op === 'changePassword' && session === request.session) continue;
        // A login that overlaps with a change of the password may have happened after it.
        const certain = request.op === 'deleteAccount' || end < start;
        learn(session, certain ? call : { ...call, outcome: 'unknown' });
      }
    }
  }
  return ends;
}
