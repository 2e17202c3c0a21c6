import type { Condition } from './conditions.js';

/** `kinds`: of the notices that have reached nobody. Everybody can read a condition, so it names no channel. */
export function noticeConditions(nodeId: string, kinds: ReadonlySet<string>): Condition[] {
  const conditions: Condition[] = [];
  if (['page-unreached', 'page-stalled', 'page-unanswered'].some((kind) => kinds.has(kind)))
    conditions.push({
      ...{ id: 'PAGE_UNNOTICED', severity: 'critical', nodeId },
      message: 'An urgent message reached no one or was not acknowledged, and no owner could be notified.',
      remedy:
        'Ask the channel and workspace owners to open Holdfast, dismiss the notice, and turn on notifications or email.',
    });
  if (kinds.has('step-emptied'))
    conditions.push({
      ...{ id: 'STEP_UNOWNED', severity: 'warning', nodeId },
      message: 'An escalation step has no one to notify, and no channel or workspace owner could be warned.',
      remedy: 'Check the log to see which channel is affected, and give that channel an owner.',
    });
  return conditions;
}
