import type { Call, History } from '../history/history.js';
import type { Span } from './consistency/register.js';
import { Switch } from './consistency/switch.js';
import { faultsOf } from './refusals.js';
import type { Findings, Violation } from './violation.js';

/**
 * Milliseconds for which a stream may stay open on nodes other than the one that has disabled the account.
 */
const grace = 1_000;
/** Additional milliseconds for an election, and because all nodes and clients share a few cores. */
const slack = 5_000;

/** The administrators' decisions about one account. */
type Standing = {
  readonly disabled: Switch;
  readonly administrator: Switch;
  readonly disablings: Call<'disableAccount'>[];
};

/**
 * Checks G11 for administration: nobody can log in to a disabled account, its streams end, and former
 * administrators lose their permissions. Checks G6: enabled accounts and current administrators are not
 * refused. sessions.ts checks the sessions of disabled accounts.
 */
export function checkAdministration(history: History, size: number, findings: Findings): void {
  const found = (promise: Violation['promise'], kind: string, what: string, at: number) =>
    findings.add({ promise, kind, what, at });
  const standings = standingsOf(history);
  for (const call of [...history.calls].sort((a, b) => a.end - b.end)) {
    const { id, start, request, outcome, reason, result } = call;
    if (request.op === 'login') {
      const standing = standings.get(request.username);
      const isDisabled = reason === 'ACCOUNT_DISABLED';
      if (!standing || (outcome !== 'ok' && !isDisabled) || standing.disabled.look(call, isDisabled))
        continue;
      if (isDisabled)
        found('G6', 'enabled-refused', `${id} was refused with ${reason}, and it is enabled`, start);
      else
        found(
          'G11',
          'disabled-login',
          `${id} has logged in to ${result.account?.username ?? ''}, which is disabled`,
          start,
        );
    } else if (request.op === 'manage') {
      const standing = standings.get(request.account);
      const isRefused = reason === 'ADMINISTRATORS_ONLY';
      if (!standing || (outcome !== 'ok' && !isRefused) || standing.administrator.look(call, !isRefused))
        continue;
      if (isRefused)
        found('G6', 'role-denied', `${id} was refused to ${request.account}, an administrator`, start);
      else found('G11', 'role-over', `${id} was allowed to ${request.account}, whose role was taken`, start);
    }
  }
  for (const call of history.of('subscribe')) {
    const { disablings = [] } = standings.get(call.request.account) ?? {};
    const last = disablings.find(({ start, outcome }) => outcome === 'ok' && start > call.start);
    if (!last) continue;
    const due = last.end + (last.node === call.node ? 0 : grace) + slack;
    if (call.end <= due || !isWell(history, size, call.node, { start: last.end, end: due })) continue;
    found(
      'G11',
      'disabled-stream',
      `${call.id} goes on for ${Math.round(call.end - last.end)} ms after ${last.id}`,
      last.end,
    );
  }
}

/** The keys are usernames and account ids. */
function standingsOf(history: History): Map<string, Standing> {
  const ids = new Map(
    history.of('createAccount').map(({ request, result }) => [request.username, result.account?.id ?? '']),
  );
  const standings = new Map<string, Standing>();
  for (const call of history.calls) {
    const { request, outcome, start } = call;
    if (request.op !== 'disableAccount' && request.op !== 'enableAccount' && request.op !== 'setServiceRole')
      continue;
    if (outcome === 'refused') continue;
    const standing = standings.get(request.username) ?? {
      disabled: new Switch(),
      administrator: new Switch(),
      disablings: [],
    };
    standings.set(request.username, standing).set(ids.get(request.username) ?? '', standing);
    const span = { start, end: outcome === 'ok' ? call.end : Infinity };
    if (request.op === 'setServiceRole') standing.administrator.turn(span, request.role === 'administrator');
    else standing.disabled.turn(span, request.op === 'disableAccount');
    if (request.op !== 'disableAccount') continue;
    // A disabled account is no longer an administrator.
    standing.administrator.turn(span, false);
    standing.disablings.push(call as Call<'disableAccount'>);
  }
  return standings;
}

/** Whether the node had no fault in this time, and could reach a majority of all nodes. */
function isWell(history: History, size: number, node: number, { start, end }: Span): boolean {
  const faults = faultsOf(history).filter(({ from, to }) => from < end && to > start);
  const met = new Set(faults.flatMap(({ nodes }) => nodes));
  return !met.has(node) && met.size < size / 2;
}
