import type { ChatSession } from '../../../client/chat-session.js';
import { ReminderClient, type ReminderTarget } from '../../../client/rpc/reminder-client.js';
import { dateAndTime } from '../../render/dates.js';
import { FormPanel } from '../../widgets/form-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { timeExamples, timeIn } from './time-field.js';

export type ReminderFormDependencies = {
  readonly session: ChatSession;
  readonly say: (text: string) => void;
};

/** Asks when to remind the person of a message. */
export function reminderForm(
  host: PanelOpener,
  { session, say }: ReminderFormDependencies,
  { conversationId, seq }: ReminderTarget,
): FormPanel {
  return new FormPanel(host, {
    title: 'Remind me',
    text: timeExamples,
    fields: [{ label: 'When' }],
    doing: 'Saving…',
    submit: async ([typed = '']) => {
      const remindTime = timeIn(typed);
      await ReminderClient.of(session.client).set({ conversationId, seq, remindTime });
      host.close();
      say(`Reminder set for ${dateAndTime(remindTime)}.`);
    },
  });
}
