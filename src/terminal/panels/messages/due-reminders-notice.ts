import type { ChatClient } from '../../../client/chat-client.js';
import type { ChatModel } from '../../../client/chat-model.js';
import { ReminderClient, reminderTag } from '../../../client/rpc/reminder-client.js';
import type { Reminder } from '../../../client/rpc/reminder-client.js';
import { LiveList } from '../../../client/state/live-list.js';

/** Tells of due reminders: after connecting, and whenever there is a further one. */
export class DueRemindersNotice {
  private readonly list: LiveList<Reminder>;

  constructor(
    client: ChatClient,
    private readonly model: ChatModel,
    private readonly say: (text: string) => void,
  ) {
    this.list = new LiveList(async (signal) => ReminderClient.of(client).list({ signal }));
  }

  start(): void {
    const { list, model, say } = this;
    let told: readonly string[] = [];
    list.subscribe(() => {
      const { items = [] } = list.getSnapshot();
      const tags = items.filter(({ due }) => due).map(reminderTag);
      const what = tags.length === 1 ? 'A reminder is' : `${tags.length} reminders are`;
      if (tags.some((tag) => !told.includes(tag))) say(`${what} due: Ctrl-O, then e.`);
      told = tags;
    });
    list.start(model, 'remindersChanged');
  }

  close(): void {
    this.list.close();
  }
}
