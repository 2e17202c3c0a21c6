import { isShortened, withNote } from '../../features/integrations/bots/payloads/fit-text.js';
import {
  slackText,
  unreadableNote,
  withUnreadableParts,
} from '../../features/integrations/bots/payloads/slack-text.js';
import { areValidButtons } from '../../chat/message-log/buttons.js';
import { maxPageSize } from '../../chat/pagination/pagination.js';
import type { Button } from '../../model/content/content.js';
import { interactionLimits } from '../../model/content/interactions.js';
import { joined } from '../../model/markup/markup-writer.js';
import { firstWords } from '../../model/markup/plain-text.js';
import { controlsIn, missingControlsNote, type Control } from '../../model/slack/controls.js';
import { loadEmojiNames } from '../../model/slack/emoji-names.js';
import { PayloadPart } from '../../model/slack/payload-part.js';
import { fitButtons } from './fit-buttons.js';
import { conversationIdOf, idOf } from './ids.js';
import { channelName, findConversation } from './lookup.js';
import { SlackError, type SlackCall } from './method.js';

export type Post = { readonly text: string; readonly buttons: readonly Button[] };
type Poster = Omit<SlackCall, 'origin'>;

/** Channels in one text whose names are looked up. */
const maxChannels = 20;
/** Characters of a section that are converted for its button's label. */
const maxSectionStart = 300;

/**
 * Converts `text`, `markdown_text`, `blocks` and `attachments`. A part that can't be shown never fails the post: the text
 * names it for readers, and a warning for the bot. The text is empty if the request has no content.
 */
export async function parsePost(request: Poster): Promise<Post> {
  const { warnings } = request;
  const markdown = request.args.text('markdown_text');
  const fields = markdown === '' ? request.args.toJSON() : { blocks: [{ type: 'markdown', text: markdown }] };
  let problem: string | undefined;
  const args = new PayloadPart(fields, (found) => (problem ??= found));
  const controls = controlsIn(args, await loadEmojiNames());
  const kept = fitButtons(controls, warnings);
  const buttons = await withDistinctLabels(request, kept);
  const body = (await textOf({ ...request, args })) || buttons.map(({ label }) => label).join(' · ');
  const missing = missingControlsNote(controls.filter((one) => !kept.has(one)));
  if (problem !== undefined) {
    if (body + missing === '') throw new SlackError('invalid_arguments');
    warnings.add('invalid_field_ignored', problem);
  }
  const isUnreadable = withUnreadableParts(args, controls).length > 0;
  if (isUnreadable) warnings.add('blocks_unsupported');
  const text = withNote(body, joined([missing, isUnreadable ? unreadableNote : '']));
  if (isShortened(text)) warnings.add('message_truncated');
  return { text, buttons };
}

/** A first pass collects the ids whose names the second one needs. */
async function textOf(request: Poster): Promise<string> {
  const { call, args } = request;
  const [users, channels] = [new Set<string>(), new Set<string>()];
  const text = await slackText(args, {
    person: (id) => void users.add(id),
    group: (id) => void channels.add(id),
  });
  if (users.size + channels.size === 0) return text;
  const people = await call.chat.profiles.get(
    [...users].flatMap((id) => idOf('U', id) ?? []).slice(0, maxPageSize),
  );
  const names = new Map<string, string>();
  for (const channel of [...channels].slice(0, maxChannels)) {
    const id = conversationIdOf(channel);
    const found = id === undefined ? undefined : await findConversation(request, id);
    if (found?.group) names.set(channel, channelName(found));
  }
  return slackText(args, {
    person: (id) => people.find((one) => !one.deleted && one.accountId === idOf('U', id))?.username,
    group: (id) => names.get(id),
  });
}

/** Buttons are shown below the whole text, where nobody could tell which "Approve" belongs to which section. */
async function withDistinctLabels(request: Poster, kept: ReadonlyMap<Control, Button>): Promise<Button[]> {
  const given = [...kept.values()];
  const buttons: Button[] = [];
  for (const [{ parent }, button] of kept) {
    const beside = parent.part('text').text('text') || parent.text('title') || parent.text('text');
    const room = interactionLimits.maxLabelLength - button.label.length - ': '.length;
    const isAmbiguous = room > 0 && given.some((one) => one !== button && one.label === button.label);
    const args = new PayloadPart({ text: beside.slice(0, maxSectionStart) });
    const start = isAmbiguous ? firstWords(await textOf({ ...request, args }), room) : '';
    buttons.push(start === '' ? button : { ...button, label: `${button.label}: ${start}` });
  }
  return areValidButtons(buttons) ? buttons : given;
}
