import { isSystemGroup } from '../../../chat/context/system-ids.js';
import type { Time } from '../../../chat/context/types.js';
import { tables } from '../../../chat/tables/tables.js';
import {
  dueTimeOf,
  lastWaitStart,
  nextStepTime,
  noticeStep,
  ownersStep,
  roundDueTime,
  type EscalationRecord,
  type StoredAttempt,
} from '../../../chat/tables/urgent-tables.js';
import type { UrgentTarget } from '../../../model/content/urgent.js';
import type { Change } from '../../../storage/kv/store.js';

export type Attempt = StoredAttempt & {
  /** The same on every node. It has the time of the opening, because numbers of messages are used again after a rewind. */
  readonly id: string;
  readonly kind: 'first' | 'step' | 'repeat' | 'owners' | 'notice';
  /** False for a repeat of a message that has been delivered: its outcome changes nothing. */
  readonly needsVerdict: boolean;
  readonly email: boolean;
  /** The id of the step's hook. */
  readonly hook: string | undefined;
};

export type OpenEscalation = UrgentTarget & {
  /** When `begin` has something to do. */
  readonly dueTime: Time;
  /** When the next step or round is due. */
  readonly stepTime: Time;
  /** In the past, unless the clock was set back. Then `begin` has something to do too. */
  readonly waitStart: Time;
  /** Changes with each opening, round and step. */
  readonly stage: string;
  /** Not finished yet. */
  readonly begun: readonly Attempt[];
};

/** Without `open`, the escalation has ended. */
export type EscalationChange = UrgentTarget & { readonly open: OpenEscalation | undefined };

/** Undefined for changes of other rows. */
export function escalationChange(change: Change): EscalationChange | undefined {
  if (!tables.escalation.has(change.key)) return undefined;
  const [conversationId, seq] = tables.escalation.partsOf(change.key);
  const target = { conversationId, seq };
  return {
    ...target,
    open: change.type === 'put' ? toOpen(target, tables.escalation.decode(change.value)) : undefined,
  };
}

function kindOf({ step, number, afterStep }: StoredAttempt): Attempt['kind'] {
  if (step >= ownersStep) return step === noticeStep ? 'notice' : 'owners';
  return step > 0 ? 'step' : number === 1 || afterStep !== undefined ? 'first' : 'repeat';
}

/** Without steps, the system channel uses every method that needs no setup. */
export function emailsAtOnce(conversationId: string, steps: EscalationRecord['steps']): boolean {
  return isSystemGroup(conversationId) && steps.length === 0;
}

export function toOpen({ conversationId, seq }: UrgentTarget, row: EscalationRecord): OpenEscalation {
  const mailsFirst = emailsAtOnce(conversationId, row.steps);
  const begun = row.begun.map((attempt): Attempt => {
    // These people may be woken only by the methods of the steps that have begun.
    const steps =
      attempt.afterStep === undefined
        ? row.steps.slice(attempt.step - 1, attempt.step)
        : row.steps.slice(0, attempt.afterStep);
    const kind = kindOf(attempt);
    return {
      ...attempt,
      id: `${conversationId}-${seq}-${row.startTime}-${attempt.number}`,
      kind,
      needsVerdict: kind !== 'repeat' || row.reach !== 'delivered',
      email: steps.some(({ email }) => email) || kind === 'owners' || (kind === 'first' && mailsFirst),
      hook: steps.findLast(({ hookId }) => hookId !== '')?.hookId,
    };
  });
  const stage = `${row.startTime} ${row.stepsBegun}`;
  return {
    conversationId,
    seq,
    dueTime: dueTimeOf(row),
    stepTime: nextStepTime(row) ?? roundDueTime(row),
    waitStart: lastWaitStart(row),
    stage,
    begun,
  };
}
