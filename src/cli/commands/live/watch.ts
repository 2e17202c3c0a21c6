import { Option, type Command } from 'commander';
import { StreamFile } from '../../../client-node/stream-file.js';
import type { ChatClient } from '../../../client/chat-client.js';
import { messageStateText } from '../../../client/display-text/message-state-text.js';
import { senderText } from '../../../client/display-text/people-text.js';
import { printable } from '../../../client/display-text/printable.js';
import type { EventStream, StreamState } from '../../../client/event-stream.js';
import type { ChatEvent, ConversationKind, SavedSession, SessionIdentity } from '../../../client/types.js';
import { shownKinds } from '../../arguments/shown-kinds.js';
import { encryptedHelp, findTarget, quotesHint, whoHelp } from '../../arguments/target.js';
import { CliError, exitStatus } from '../../errors/cli-error.js';
import { jsonLine } from '../../errors/json-line.js';
import { eventJson } from '../../json/chat-json.js';
import { OwnGroups } from '../../output/own-groups.js';
import { act, examples } from '../../session/command.js';
import { tellOutcome } from '../../session/outbox-sending.js';
import type { CliSession } from '../../session/session.js';
import { EventLines } from './event-lines.js';
import { MessageCommand, describeEnding } from './message-command.js';
import { PersonalMessages } from './personal-messages.js';

type WatchOptions = {
  readonly encrypted?: boolean;
  readonly resume?: boolean;
  readonly exec?: string;
  readonly own?: boolean;
  readonly stopOnFailure?: boolean;
  readonly channels?: boolean;
  readonly changes?: boolean;
  readonly mentions?: boolean;
};

/** Handles an event. Returns false if the next watch has to handle it again. */
type Handler = (event: ChatEvent) => Promise<boolean>;

export function addWatchCommand(program: Command): void {
  program
    .command('watch')
    .argument('[who]', `${whoHelp} (default: all conversations)`)
    .option(
      '--resume',
      'continue from where the last "watch --resume" stopped; the first run shows only new messages',
    )
    .option('--encrypted', encryptedHelp)
    .option('--exec <command>', 'run this command for each incoming message, instead of printing the message')
    .addOption(new Option('--own', 'with --exec: include your own messages'))
    .addOption(new Option('--stop-on-failure', 'with --exec: exit with status 5 if the command fails'))
    .option('--channels', 'with --exec or --json: include channel messages')
    .option(
      '--mentions',
      'only show direct messages, mentions and keyword matches; mute settings and quiet hours apply',
    )
    .option(
      '--changes',
      'include edits, reactions and pins (a terminal always shows these); with "--json", also include changes to your drafts and other personal data',
    )
    .description('print new messages as they arrive, until you press Ctrl-C')
    .addHelpText(
      'after',
      `${examples(
        'holdfast watch',
        'holdfast watch bob',
        "holdfast watch '#ops'",
        `holdfast --json watch --resume | jq 'select(.event == "message")'`,
        'holdfast watch --mentions --exec \'notify-send -- "$HOLDFAST_SENDER" "$HOLDFAST_TEXT"\'',
      )}

With "--exec", the command runs for one message at a time, in order. It receives
the text on standard input. With "--mentions", it receives the whole message as
JSON instead. These environment variables are set: HOLDFAST_TEXT,
HOLDFAST_SENDER, HOLDFAST_CONVERSATION, HOLDFAST_SEQ, HOLDFAST_TIME,
HOLDFAST_GROUP (the channel), HOLDFAST_MENTIONED, HOLDFAST_FILES and
HOLDFAST_ENCRYPTION.

For an example bot, see docs/api/scripting.md.`,
    )
    .action(
      act<WatchOptions>(async (session, [who], options) => {
        if (options.exec === undefined && (options.own || options.stopOnFailure)) {
          throw new CliError(exitStatus.usage, '--own and --stop-on-failure need --exec');
        }
        if (options.own && options.mentions) {
          throw new CliError(
            exitStatus.usage,
            "--own can't be used with --mentions, which only covers other people's messages",
          );
        }
        if (who === undefined && options.encrypted)
          throw new CliError(exitStatus.usage, '--encrypted needs a username or channel', {
            hint: quotesHint,
          });
        if (who !== undefined && options.resume) {
          throw new CliError(
            exitStatus.usage,
            "--resume covers all conversations, so it can't be used with a username or channel",
          );
        }
        const { client, saved } = await session.loggedIn();
        const scope = who === undefined ? undefined : await WatchedConversation.find(client, who, saved);
        const isForProgram = options.exec !== undefined || session.options.json === true;
        const kinds = scope?.kinds ?? shownKinds(isForProgram, options.channels ?? options.mentions);
        const shown = options.changes ?? (!isForProgram && process.stdout.isTTY);
        // An edit can mention the user.
        const changes = options.mentions ?? shown;
        const groups = new OwnGroups(client);
        const stop = new AbortController();
        const personal = options.mentions ? new PersonalMessages(client, saved, stop.signal) : undefined;
        for (const signal of ['SIGINT', 'SIGTERM'] as const) process.once(signal, () => stop.abort());
        const outbox = await session.outbox(client, saved);
        outbox.on((event) => tellOutcome(session, event));
        const file = options.resume ? new StreamFile(session.stateFolder, saved.accountId) : undefined;
        let begun: Promise<void> | undefined;
        const onState = stateTeller(session, saved, (first) => {
          outbox.wake();
          personal?.refresh();
          if (kinds.includes('group')) void groups.load();
          if (first) begun = file?.save(stream.position).catch(() => undefined);
        });
        const from = await file?.load();
        const stream: EventStream = client.subscribe({
          kinds,
          changes,
          from,
          onState,
          // Quiet hours can change.
          personal: options.mentions ?? shown,
        });
        outbox.start();
        const lines = new EventLines(saved.accountId, groups, {
          isOneConversation: scope !== undefined,
          changes,
        });
        const handle = handler(session, saved, options, { groups, lines, stopped: stop.signal });
        for await (const event of stream.events(stop.signal)) {
          // The next watch --resume starts here even if this one is killed while it shows its first message.
          await begun;
          if (scope?.has(event) === false) continue;
          if (kinds.includes('group')) await groups.load();
          groups.see(event);
          if ((await personal?.has(event)) !== false && !(await handle(event))) return;
          await file?.save(stream.position);
        }
        await file?.save(stream.position);
      }),
    );
}

/** Reports changes of the connection. Calls `onConnected` after each connecting. */
function stateTeller(
  session: CliSession,
  { username }: SavedSession,
  onConnected: (first: boolean) => void,
): (state: StreamState) => void {
  let begun = false;
  let shown: StreamState['state'] | undefined;
  return ({ state, server }) => {
    if (state !== shown) {
      const watching = begun ? 'Reconnected.' : `Watching as ${printable(username)}.`;
      session.output.note(state === 'connected' ? watching : 'Reconnecting …');
      if (session.options.json) session.output.print('', { event: state, server });
    }
    shown = state;
    if (state !== 'connected') return;
    onConnected(!begun);
    begun = true;
  };
}

function handler(
  session: CliSession,
  saved: SavedSession,
  { exec, own = false, stopOnFailure = false, mentions = false }: WatchOptions,
  parts: { readonly groups: OwnGroups; readonly lines: EventLines; readonly stopped: AbortSignal },
): Handler {
  const { groups, lines, stopped } = parts;
  if (exec === undefined) {
    return async (event) => {
      const line = lines.describe(event);
      if (session.options.json || line !== undefined)
        await session.output.deliver(line ?? '', eventJson(event));
      return true;
    };
  }
  const output = session.options.json ? 'stderr' : 'stdout';
  const command = new MessageCommand({
    line: exec,
    env: session.childEnvironment(saved),
    output,
    accountId: saved.accountId,
  });
  return async (event) => {
    const isEdit = event.type === 'messageChanged' && mentions;
    if ((event.type !== 'message' && !isEdit) || event.message.deleted) return true;
    const { message } = event;
    // What happened in a group is nobody's message.
    if (message.event) return true;
    if (!own && message.senderId === saved.accountId) return true;
    const warning = messageStateText(message);
    if (warning !== '') session.output.note(`holdfast: message ${message.seq}: ${warning}`);
    const input = mentions ? `${jsonLine(eventJson(event))}\n` : message.text;
    const ending = await command.run(message, input, groups.nameOf(message.conversationId));
    // Ctrl-C stops the command together with the watch.
    if (stopped.aborted && ending.signal !== undefined) return false;
    if (session.options.json) {
      await session.output.deliver('', { ...eventJson(event), exec_status: ending.status ?? null });
    }
    if (ending.status === 0) return true;
    const failure = `the command ${describeEnding(ending)} for message ${message.seq} from ${printable(senderText(message))}`;
    if (stopOnFailure) throw new CliError(exitStatus.execFailed, failure);
    session.output.note(`holdfast: ${failure}`);
    return true;
  };
}

/** The conversation of `watch WHO`, which may not exist yet. */
class WatchedConversation {
  private constructor(
    private id: string | undefined,
    /** The other person's account; undefined if the conversation is only known by its id. */
    private readonly accountId: string | undefined,
    /** The kinds that the conversation can have. */
    readonly kinds: readonly ConversationKind[],
  ) {}

  /** Throws ClientError, such as ACCOUNT_NOT_FOUND. */
  static async find(client: ChatClient, who: string, me: SessionIdentity): Promise<WatchedConversation> {
    const target = await findTarget(client, who);
    const { username, conversationId } = target;
    const account = username === undefined ? undefined : await client.getAccount(username);
    const { items } = await client.listMessages({ target, pageSize: 1 });
    const id = conversationId ?? items[0]?.conversationId;
    const kinds = account ? (['direct'] as const) : (['direct', 'group'] as const);
    return new WatchedConversation(id, account?.id === me.accountId ? undefined : account?.id, kinds);
  }

  /** Whether an event concerns the conversation, or possibly all of them. */
  has(event: ChatEvent): boolean {
    if (event.type === 'conversation') {
      const { id, members, group } = event.conversation;
      if (!group && members.some(({ accountId }) => accountId === this.accountId)) this.id ??= id;
      return id === this.id;
    }
    if (event.type === 'message') {
      const { conversationId, senderId } = event.message;
      if (senderId === this.accountId) this.id ??= conversationId;
      return conversationId === this.id;
    }
    if (event.type === 'draft') return event.draft.conversationId === this.id;
    if (event.type === 'messageChanged') return event.message.conversationId === this.id;
    // About the user's own lists, or about people.
    if (!('conversationId' in event)) return false;
    return event.conversationId === undefined || event.conversationId === this.id;
  }
}
