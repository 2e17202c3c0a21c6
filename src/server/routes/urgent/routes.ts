import type { Route } from '../../rpc/route.js';
import { acknowledgeMessage } from './acknowledge-message.js';
import { cancelUrgent } from './cancel-urgent.js';
import { getEscalationPolicy } from './get-escalation-policy.js';
import { getUrgent } from './get-urgent.js';
import { listPendingUrgent } from './list-pending-urgent.js';
import { previewEscalationPolicy } from './preview-escalation-policy.js';
import { listUrgentTimeline } from './list-urgent-timeline.js';
import { previewUrgent } from './preview-urgent.js';
import { setEscalationPolicy } from './set-escalation-policy.js';

/** The methods of UrgentService. */
export const urgentRoutes: readonly Route[] = [
  acknowledgeMessage,
  cancelUrgent,
  getEscalationPolicy,
  getUrgent,
  listPendingUrgent,
  previewEscalationPolicy,
  listUrgentTimeline,
  previewUrgent,
  setEscalationPolicy,
];
