import type { UrgentDetails } from '../../model/content/urgent.js';
import type { Field } from './formats.js';
import type { TimeText } from './message-fields.js';

/** The state of an urgent message, who has acknowledged it, and who has not. */
export function* urgentFields({ urgent, recipients }: UrgentDetails, at: TimeText): Generator<Field> {
  const { mode, state, endTime, endedBy } = urgent;
  const end = endTime === undefined ? '' : ` ${at(endTime)}`;
  const label = `Urgent, for ${mode === 'any' ? 'anyone' : 'everyone'} to acknowledge: ${state}${end}`;
  yield endedBy ? { label: `${label} by`, value: endedBy } : { label };
  for (const { username, step, acknowledgeTime } of recipients) {
    const outcome =
      acknowledgeTime === undefined ? 'Not acknowledged' : `Acknowledged ${at(acknowledgeTime)}`;
    yield {
      label: `${outcome}${step > 0 ? ` (step ${step})` : ''} by`,
      value: username || '(deleted account)',
    };
  }
}
