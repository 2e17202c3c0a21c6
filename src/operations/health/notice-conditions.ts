import type { Condition } from '../../node/conditions/conditions.js';
import { isNoticeKind, noticeKinds } from '../../model/notice.js';

/** `kinds`: of the notices that have reached nobody. Everybody can read a condition, so it names no channel. */
export function noticeConditions(kinds: ReadonlySet<string>): Condition[] {
  const conditions: Condition[] = [];
  if ([...kinds].some((kind) => isNoticeKind(kind) && noticeKinds[kind].urgent))
    conditions.push({
      id: 'PAGE_UNNOTICED',
      severity: 'critical',
      nodeId: '',
      message:
        'A page has gone unanswered. Holdfast tried to warn the owners, but could not reach any of them by push or email.',
      remedy:
        'As an owner, view your notices, and acknowledge the page or dismiss its notice. Then turn on push notifications or email, ' +
        'or add a contact method. See docs/admin/monitoring.md#an-unnoticed-urgent-message.',
    });
  if (kinds.has('step-emptied'))
    conditions.push({
      id: 'STEP_UNOWNED',
      severity: 'warning',
      nodeId: '',
      message: 'An escalation step has no one to notify, and no channel or workspace owner could be warned.',
      remedy: 'Check the log to see which channel is affected, and give that channel an owner.',
    });
  return conditions;
}
