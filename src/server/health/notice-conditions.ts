import type { Condition } from './conditions.js';

/** `kinds`: of the notices that have reached nobody. Everybody can read a condition, so it names no channel. */
export function noticeConditions(nodeId: string, kinds: ReadonlySet<string>): Condition[] {
  const conditions: Condition[] = [];
  if (['page-unreached', 'page-stalled', 'page-unanswered'].some((kind) => kinds.has(kind)))
    conditions.push({
      ...{ id: 'PAGE_UNNOTICED', severity: 'critical', nodeId },
      message: 'An urgent message reached nobody or was not acknowledged, and no owner could be notified.',
      remedy:
        'Ask the owners of the channel and the workspace to open Holdfast, dismiss the notice, and turn on notifications or email.',
    });
  if (kinds.has('step-emptied'))
    conditions.push({
      ...{ id: 'STEP_UNOWNED', severity: 'warning', nodeId },
      message:
        'An escalation step reaches nobody, and neither its channel nor the workspace has an owner to warn.',
      remedy: 'The log names the channel. Give it an owner.',
    });
  return conditions;
}
