import { ReminderClient } from '../../../../src/client/rpc/reminder-client.js';
import { serverClock } from '../../../../src/client/transport/server-clock.js';
import { t } from '../../i18n/translate.js';
import { showToast } from '../../ui/feedback/toast.js';
import { isolated } from '../../ui/text/bidi-isolate.js';
import { RemindDialog } from '../reminders/remind-dialog.js';
import { RemindersDialog } from '../reminders/reminders-dialog.js';
import { timeText } from '../scheduled/time-text.js';
import { briefly, type CommandContext, type CommandOutcome } from './command-context.js';

export async function remind(words: string, { open }: CommandContext): Promise<CommandOutcome> {
  if (words.toLowerCase() === 'list')
    return {
      dialog: ({ done, close }) => (
        <RemindersDialog
          onClose={() => {
            done();
            close();
          }}
        />
      ),
    };
  if (/^[@#]/.test(words)) return { problem: t('commands.remindProblems.others') };
  const now = serverClock.time();
  // Without the parser, which is large and loads only now, the user chooses the time.
  const parser = await import('./typed-reminder.js').catch(() => undefined);
  const typed = parser?.typedReminder(words, now) ?? { text: words, isClear: false };
  if ('count' in typed)
    return { problem: t('commands.ambiguousUnit', { count: typed.count, days: `${typed.count * 30}` }) };
  if ('problem' in typed) return { problem: t(`commands.remindProblems.${typed.problem}`) };
  const { text, time, isClear } = typed;
  if (!isClear || time === undefined || text === '')
    return {
      dialog: ({ done, close }) => (
        <RemindDialog target={{ text }} time={time} onSet={done} onClose={close} />
      ),
    };
  const { client } = open.session;
  await ReminderClient.of(client).setText({ id: client.random.id(), text, remindTime: time }, briefly);
  showToast({
    text: t('commands.reminded', { text: isolated(text), time: timeText(time, now) }),
    leadsTo: 'reminders',
  });
  return { done: '' };
}
