import { changesUrgent, type Append } from '../commits/messages/message-operations.js';
import { urgentReasons } from '../errors/urgent-reasons.js';

type Operation = { readonly type: string } & Partial<Pick<Append, 'escalation' | 'unavailable'>>;

/** Whether the operation sends, escalates or ends an urgent message. A refused send counts, because its sender must be told. */
export function isUrgent(operation: Operation): boolean {
  const { escalation, unavailable } = operation;
  return (
    escalation !== undefined ||
    (unavailable !== undefined && unavailable.reason in urgentReasons) ||
    changesUrgent(operation)
  );
}
