import type { ChatModel } from '../../client/chat-model.js';
import type { ListedConversation } from '../../client/conversations/conversation-list.js';
import { Notifier } from '../../client/notifications/notifier.js';
import { groupName } from '../../client/rules/conversation-names.js';
import { serverClock } from '../../client/transport/server-clock.js';
import type { Message } from '../../client/types.js';
import { encryptedPlaceholder, isEncrypted } from '../../model/content/encryption.js';

/** Runs the person's command for a message. `group`: the name of its group. Returns what went wrong, if anything did. */
export type MessageRunner = (message: Message, group: string | undefined) => Promise<string | undefined>;

export type MessageAlertsDependencies = {
  readonly model: Pick<ChatModel, 'subscribe' | 'on' | 'getSnapshot' | 'blocked' | 'quiet' | 'threads'>;
  /** The user's account. */
  readonly accountId: string;
  readonly username: string;
  /** Whether the person is looking at a conversation, or at a thread of it. */
  readonly isWatched: (conversationId: string, threadSeq: number | undefined) => boolean;
  readonly ring: () => void;
  readonly run: MessageRunner | undefined;
  readonly onProblem: (problem: string) => void;
};

/** Rings the terminal's bell for new messages that the person wants to be notified of, and runs a command for them. */
export class MessageAlerts {
  private readonly notifier: Notifier;
  /** Commands run one after the other. */
  private running: Promise<void> = Promise.resolve();
  private readonly ends: readonly (() => void)[];

  constructor(private readonly parts: MessageAlertsDependencies) {
    const { model, accountId, username } = parts;
    this.notifier = new Notifier(accountId, {
      isBlocked: (id) => model.blocked.has(id),
      threads: true,
      quiet: { hours: model.quiet, username },
    });
    this.ends = [
      model.subscribe(() => this.compare()),
      model.on((event) => {
        const call = this.notifier.callIn(event, model, serverClock.time());
        if (call) this.tell([call.conversation], call.message);
        void this.notifier.answerIn(event, model, serverClock.time()).then((answer) => {
          if (answer) this.tell([answer.conversation], answer.message);
        });
      }),
    ];
  }

  close(): void {
    for (const end of this.ends) end();
  }

  private compare(): void {
    const { conversations, current } = this.parts.model.getSnapshot();
    // What a device has kept may be old.
    if (current) this.tell(this.notifier.news(conversations, serverClock.time()));
  }

  /** `message`: by default the last one of each conversation. */
  private tell(conversations: readonly ListedConversation[], message?: Message): void {
    const { isWatched, ring, run, onProblem } = this.parts;
    const missed = conversations.filter(({ id }) => !isWatched(id, message?.threadSeq));
    if (missed.length > 0) ring();
    if (!run) return;
    for (const { title, group, lastMessage } of missed) {
      const told = message ?? (this.notifier.isHeard(lastMessage) ? lastMessage : undefined);
      if (!told) continue;
      const name = group && groupName({ title, handle: group.handle });
      this.running = this.running.then(async () => {
        const problem = await run(withoutSecrets(told), name);
        if (problem !== undefined) onProblem(problem);
      });
    }
  }
}

/** The command usually shows a notification, which the system may store or show on a locked screen. */
function withoutSecrets(message: Message): Message {
  if (!isEncrypted(message.conversationId)) return message;
  const { files: _files, withoutText: _withoutText, ...envelope } = message;
  return { ...envelope, text: encryptedPlaceholder };
}
