import { typedList } from '../../../client/input/typed-list.js';
import { printable } from '../../../client/display-text/printable.js';
import { nextMorning } from '../../../client/input/next-morning.js';
import { hoursText, parseHours } from '../../../client/input/weekly-hours.js';
import type { QuietHoursUpdate } from '../../../client/rpc/quiet-hours-client.js';
import type { WeeklyHours } from '../../../client/rules/quiet-hours.js';
import type { OwnQuietHours } from '../../../client/state/own-quiet-hours.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import type { Conversation } from '../../../client/types.js';
import { hour } from '../../../platform/time/durations.js';
import { clockTime, dateAndTime, sameDay } from '../../render/dates.js';
import { ChoicePanel, type Choice } from '../../widgets/choice-panel.js';
import { FormPanel } from '../../widgets/form-panel.js';
import { FieldError } from '../../widgets/form.js';
import type { PanelOpener } from '../../widgets/panel.js';

type Parts = { readonly quiet: OwnQuietHours; readonly say: (text: string) => void };

const example = 'For example, "22:00-7:00" or "mon-fri 22:00-7:00 sat,sun 0:00-24:00".';

/** When messages notify the person of nothing, on all devices, and what comes through. */
export class QuietPanel extends ChoicePanel {
  constructor(host: PanelOpener, { quiet, say }: Parts) {
    const update = async (wish: QuietHoursUpdate) => quiet.update(wish);
    const until = async (time: number) => {
      await update({ until: time });
      host.close();
      say(`Notifications are paused until ${endText(time)}.`);
    };
    const now = (): readonly Choice[] => {
      const time = serverClock.time();
      const end = quiet.end(time);
      const morning = nextMorning(time);
      if (end !== undefined) {
        const label = `resume notifications (paused until ${endText(end)})`;
        return [{ key: 'e', label, run: async () => update({ end: true }) }];
      }
      return [
        { key: 'h', label: 'pause notifications for 1 hour', run: async () => until(time + hour) },
        { key: 't', label: `pause notifications until ${endText(morning)}`, run: async () => until(morning) },
      ];
    };
    const askList = (title: string, text: string, known: readonly string[], set: ListChange) => {
      const value = known.join(', ');
      const submit = async ([typed = '']: readonly string[]) => {
        const wanted = typedList(typed);
        await update(
          set(
            wanted,
            known.filter((one) => !wanted.includes(one)),
          ),
        );
        host.back();
      };
      host.show(
        new FormPanel(host, { title, text, fields: [{ label: title, value }], doing: 'Saving…', submit }),
      );
    };
    super(
      host,
      'Quiet hours',
      'Messages still arrive and count as unread, but only the exceptions below make a sound.',
      () => {
        const { hours, people, words, mentions, urgent = false, escalations = true } = quiet.getSnapshot();
        const names = people.map(({ username }) => username);
        return [
          ...now(),
          {
            key: 'w',
            label: `weekly schedule: ${hours.length === 0 ? 'none' : hoursText(hours)}`,
            run: () => askHours(host, quiet, hours, (next) => ({ hours: next })),
          },
          {
            key: 'p',
            label: `people who can still notify you: ${listText(names)}`,
            run: () =>
              askList('People', 'Enter usernames, separated by commas.', names, (addPeople, removePeople) => {
                return { addPeople, removePeople };
              }),
          },
          {
            key: 'o',
            label: `keywords that still notify you: ${listText(words)}`,
            run: () =>
              askList(
                'Keywords',
                'Enter whole words, separated by commas.',
                words,
                (addWords, removeWords) => {
                  return { addWords, removeWords };
                },
              ),
          },
          {
            key: 'm',
            label: `mentions: ${mentions ? 'still notify you' : 'silent'}`,
            run: async () => update({ mentions: !mentions }),
          },
          {
            key: 'g',
            label: `urgent messages: ${urgent ? 'still notify you' : 'silent'}`,
            run: async () => update({ urgent: !urgent }),
          },
          {
            key: 's',
            label: `pages that escalate to you: ${urgent || escalations ? 'still notify you' : 'silent'}`,
            run: async () => update({ escalations: !escalations }),
          },
        ];
      },
    );
  }
}

type ListChange = (added: readonly string[], removed: readonly string[]) => QuietHoursUpdate;

/** The quiet hours of one conversation. */
export class ConversationQuietPanel extends ChoicePanel {
  constructor(
    host: PanelOpener,
    { quiet, say, conversation }: Parts & { readonly conversation: Conversation },
  ) {
    const { id } = conversation;
    const set = async (hours: readonly WeeklyHours[] | undefined, text: string) => {
      await quiet.update({ conversation: { id, hours } });
      host.close();
      say(text);
    };
    const known = ownHours(quiet, id);
    super(
      host,
      'Quiet hours for this conversation',
      `Current setting: ${conversationQuietText(quiet, id)}.`,
      [
        {
          key: 'y',
          label: 'default (your usual quiet hours)',
          run: async () => set(undefined, 'Your usual quiet hours apply to this conversation.'),
        },
        {
          key: 'n',
          label: 'none (always notify)',
          run: async () => set([], 'This conversation has no quiet hours.'),
        },
        {
          key: 'o',
          label: 'custom hours',
          run: () => askHours(host, quiet, known ?? [], (hours) => ({ conversation: { id, hours } })),
        },
      ],
    );
  }
}

export function conversationQuietText(quiet: OwnQuietHours, id: string): string {
  const hours = ownHours(quiet, id);
  if (!hours) return 'default';
  return hours.length === 0 ? 'none' : hoursText(hours);
}

function ownHours(quiet: OwnQuietHours, id: string): readonly WeeklyHours[] | undefined {
  return quiet.getSnapshot().conversations.find(({ conversationId }) => conversationId === id)?.hours;
}

function askHours(
  host: PanelOpener,
  quiet: OwnQuietHours,
  known: readonly WeeklyHours[],
  wishOf: (hours: readonly WeeklyHours[]) => QuietHoursUpdate,
): void {
  const { timeZone } = quiet.getSnapshot();
  const submit = async ([typed = '']: readonly string[]) => {
    const hours = typed.trim() === '' ? [] : parseHours(typed);
    if (!hours) throw new FieldError(0, `These times aren't valid. ${example}`);
    const zone = timeZone === '' ? { timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone } : {};
    await quiet.update({ ...zone, ...wishOf(hours) });
    host.back();
  };
  host.show(
    new FormPanel(host, {
      title: 'Weekly quiet hours',
      text: `${example} Leave it empty for no quiet hours.${timeZone === '' ? '' : ` Time zone: ${printable(timeZone)}.`}`,
      fields: [{ label: 'Times', value: hoursText(known) }],
      doing: 'Saving…',
      submit,
    }),
  );
}

function listText(all: readonly string[]): string {
  return all.length === 0 ? 'none' : printable(all.join(', '));
}

function endText(time: number): string {
  return sameDay(time, serverClock.time()) ? clockTime(time) : dateAndTime(time);
}
