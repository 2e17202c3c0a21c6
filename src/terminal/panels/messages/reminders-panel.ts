import { reminderText } from '../../../client/display-text/reminder-text.js';
import { textOfPattern } from '../../../client/input/wildcard.js';
import { ReminderClient, reminderTag, type Reminder } from '../../../client/rpc/reminder-client.js';
import { isFoundIn } from '../../../client/rules/name-match.js';
import type { Message } from '../../../client/types.js';
import { dateAndTime } from '../../render/dates.js';
import { cut } from '../../render/text.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { SearchPanel } from '../../widgets/search-panel.js';
import { reminderForm, type ReminderFormDependencies } from './reminder-form.js';

/** Lists the person's reminders, and leads to their messages. */
export class RemindersPanel extends SearchPanel<Reminder> {
  constructor(host: PanelOpener, parts: ReminderFormDependencies, goTo: (message: Message) => void) {
    const reminders = ReminderClient.of(parts.session.client);
    const choose = (reminder: Reminder) => {
      const { message, due } = reminder;
      const remove = async () => {
        await reminders.remove(reminder);
        host.close();
      };
      host.show(
        new ChoicePanel(host, 'Reminder', cut(textOf(reminder), 400), [
          ...(message && !message.deleted
            ? [
                { key: 'g', label: 'go to message', run: () => goTo(message) },
                {
                  key: 't',
                  label: 'reschedule',
                  run: () => host.show(reminderForm(host, parts, reminder)),
                },
              ]
            : []),
          { key: 'x', label: due ? 'mark as done' : 'cancel reminder', run: remove },
          { key: 'n', label: 'back', run: () => host.back() },
        ]),
      );
    };
    super(host, {
      title: 'Reminders',
      hints: [
        ['↑↓', 'choose'],
        ['Enter', 'options'],
        ['Esc', 'back'],
      ],
      label: 'Filter',
      nothing: 'No reminders found. To set one, choose a message and press l.',
      load: async ({ pattern }, options) => {
        const text = textOfPattern(pattern) || pattern.replace('*', '');
        return {
          items: (await reminders.list(options)).filter((one) => matches(one, text)),
          nextPageToken: '',
        };
      },
      nameOf: reminderTag,
      matches,
      textOf,
      choose,
    });
  }
}

function textOf(reminder: Reminder): string {
  return `${reminder.due ? 'Due' : dateAndTime(reminder.remindTime)}  ${reminderText(reminder)}`;
}

function matches(reminder: Reminder, text: string): boolean {
  return isFoundIn(textOf(reminder), text);
}
