import type { ChatClient } from '../../../client/chat-client.js';
import {
  chosenNotifications,
  normalLevel,
  notificationLevel,
} from '../../../client/notifications/notification-level.js';
import type { OwnQuietHours } from '../../../client/state/own-quiet-hours.js';
import { serverClock } from '../../../client/transport/server-clock.js';
import type { Conversation, Notifications } from '../../../client/types.js';
import { hour } from '../../../platform/time/durations.js';
import { dateAndTime } from '../../render/dates.js';
import { ChoicePanel } from '../../widgets/choice-panel.js';
import type { PanelOpener } from '../../widgets/panel.js';
import { ConversationQuietPanel, conversationQuietText } from './quiet-panel.js';

type Level = Notifications['level'];

const levels: Readonly<Record<Level, string>> = {
  all: 'all messages',
  mentions: 'mentions',
  none: 'nothing',
};
const times = [
  { key: 'h', label: 'for 1 hour', time: hour },
  { key: 'e', label: 'for 8 hours', time: 8 * hour },
  { key: 'd', label: 'for 1 day', time: 24 * hour },
  { key: 'w', label: 'for 1 week', time: 168 * hour },
  { key: 'a', label: 'until you change it', time: undefined },
];

/** What the person is notified of in a conversation, on all devices, and for how long. */
export class NotificationsPanel extends ChoicePanel {
  constructor(
    host: PanelOpener,
    {
      client,
      quiet,
      conversation,
      say,
    }: {
      readonly client: ChatClient;
      readonly quiet: OwnQuietHours;
      readonly conversation: Conversation;
      readonly say: (text: string) => void;
    },
  ) {
    const { group } = conversation;
    const time = serverClock.time();
    const now = notificationLevel(conversation, time);
    const ends = chosenNotifications(conversation, time)?.until;
    const set = async (chosen: Notifications | undefined) => {
      await client.setNotifications(conversation, chosen);
      host.close();
      const until = chosen?.until === undefined ? '' : `, until ${dateAndTime(chosen.until)}`;
      const current = chosen?.level ?? normalLevel(conversation);
      say(
        current === 'none'
          ? `Conversation muted${until}.`
          : `You'll be notified about ${levels[current]}${until}.`,
      );
    };
    const askTime = (level: Level) => {
      const choices = times.map(({ key, label, time: length }) => ({
        key,
        label,
        run: () => set(length === undefined ? { level } : { level, until: serverClock.time() + length }),
      }));
      host.show(new ChoicePanel(host, 'For how long?', '', choices));
    };
    const offered: readonly Level[] = group ? ['all', 'mentions', 'none'] : ['all', 'none'];
    const usual = normalLevel(conversation);
    const until = ends === undefined ? '' : `, until ${dateAndTime(ends)}`;
    const choices = offered.map((level) => {
      const label = level === 'none' ? 'nothing (mute)' : levels[level];
      return {
        key: level === 'none' ? 'n' : level.charAt(0),
        label: level === usual ? `${label} (default)` : label,
        run: () => (level === usual ? set(undefined) : askTime(level)),
      };
    });
    const hours = {
      key: 'q',
      label: `quiet hours for this conversation: ${conversationQuietText(quiet, conversation.id)}`,
      run: () => host.show(new ConversationQuietPanel(host, { quiet, say, conversation })),
    };
    super(host, 'Notify me about', `Current setting: ${levels[now]}${until}.`, [...choices, hours]);
  }
}
