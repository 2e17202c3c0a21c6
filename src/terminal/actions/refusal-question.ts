import type { ChatSession } from '../../client/chat-session.js';
import { printable } from '../../client/display-text/printable.js';
import { changeText } from '../../client/outbox/change-text.js';
import type { ChangeEntry } from '../../client/outbox/outbox-entry.js';
import type { Message } from '../../client/types.js';
import type { OpenConversation } from '../conversation/open-conversation.js';
import { cut } from '../render/text.js';
import { ChoicePanel, type Choice } from '../widgets/choice-panel.js';
import type { PanelOpener } from '../widgets/panel.js';

/** Columns of each text, so that both fit on a small screen. The conversation shows them whole. */
const maxColumns = 400;

/** Asks what becomes of a refused change. After a conflict, shows both texts. */
export async function askAboutRefusal(
  host: PanelOpener,
  session: ChatSession,
  open: OpenConversation,
  entry: ChangeEntry,
): Promise<void> {
  const { outbox } = session;
  const { key, change, problem } = entry;
  const message = change.kind === 'edit' ? await findMessage(session, open, change) : undefined;
  const base = message && !message.deleted ? outbox.baseOf(message) : undefined;
  const isConflict = base !== undefined && problem?.reason === 'EDIT_CONFLICT';
  const closing = (action: () => Promise<void> | void) => async () => {
    await action();
    open.scroll.toEnd();
    host.close();
  };
  const choices: Choice[] = [
    { key: 'n', label: 'decide later', run: () => host.back() },
    {
      key: 's',
      label: isConflict ? 'save my version instead' : 'try again',
      run: closing(() => outbox.retry(entry, isConflict ? base : undefined)),
    },
    {
      key: 'x',
      label: isConflict ? 'keep the current version' : 'discard',
      run: closing(() => outbox.drop(key)),
    },
  ];
  const lines = [problem?.message ?? '', `Your ${changeText(change)}`];
  if (message && base && change.kind === 'edit') {
    lines.push(`Current version: ${message.text}`);
    const edit = () => {
      open.draft.purpose = { kind: 'edit', seq: change.seq, before: change.text, base, replaces: key };
      open.editor.set(change.text);
    };
    if (open.editor.text === '') choices.push({ key: 'e', label: 'edit my version', run: closing(edit) });
  }
  const text = lines.map((line) => cut(printable(line.replace(/\s+/g, ' ')), maxColumns)).join('\n\n');
  host.show(new ChoicePanel(host, "Your change wasn't saved", text, choices));
  host.redraw();
}

/** Undefined if the message is not loaded and no server returns it. */
async function findMessage(
  { client }: ChatSession,
  open: OpenConversation,
  { conversationId, seq }: Pick<Message, 'conversationId' | 'seq'>,
): Promise<Message | undefined> {
  const shown = open.timeline.getSnapshot().messages.find((one) => one.seq === seq);
  return (
    shown ?? (await client.changes.get({ conversationId, seqs: [seq] }, { patience: 0 }).catch(() => []))[0]
  );
}
