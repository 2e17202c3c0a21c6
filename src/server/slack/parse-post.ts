import { slackText } from '../../features/bots/incoming-webhooks/slack-post.js';
import { areValidButtons } from '../../chat/message-log/buttons.js';
import { maxPageSize } from '../../chat/paging/paging.js';
import type { Button } from '../../model/content/content.js';
import { interactionLimits } from '../../model/content/interactions.js';
import { firstWords } from '../../model/markup/plain-text.js';
import { loadEmojiNames, withEmoji } from '../../model/slack/emoji-names.js';
import { PayloadPart } from '../../model/slack/payload-part.js';
import { conversationIdOf, idOf } from './ids.js';
import { channelName, findConversation } from './lookup.js';
import type { SlackCall } from './method.js';

export type Post = { readonly text: string; readonly buttons: readonly Button[] };
type Poster = Omit<SlackCall, 'origin'>;
/** `beside`: the text of the button's section; '' in a row of buttons. */
type PlacedButton = { readonly button: Button; readonly beside: string };

/** Channels in one text whose names are looked up. */
const maxChannels = 20;
/** Characters of a section that are converted for its button's label. */
const maxSectionStart = 300;

/** Converts `text`, `markdown_text`, `blocks` and `attachments`. The text is empty if there is nothing to show. */
export async function parsePost(request: Poster): Promise<Post> {
  const markdown = request.args.text('markdown_text');
  const args =
    markdown === '' ? request.args : new PayloadPart({ blocks: [{ type: 'markdown', text: markdown }] });
  const buttons = await withDistinctLabels(request, await buttonsOf(args));
  const text = await textOf({ ...request, args });
  return { text: text || buttons.map(({ label }) => label).join(' · '), buttons };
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
async function withDistinctLabels(request: Poster, placed: readonly PlacedButton[]): Promise<Button[]> {
  const given = placed.map(({ button }) => button);
  if (!areValidButtons(given)) return given;
  const buttons: Button[] = [];
  for (const { button, beside } of placed) {
    const room = interactionLimits.maxLabelLength - button.label.length - ': '.length;
    const isAmbiguous = room > 0 && given.some((one) => one !== button && one.label === button.label);
    const args = new PayloadPart({ text: beside.slice(0, maxSectionStart) });
    const start = isAmbiguous ? firstWords(await textOf({ ...request, args }), room) : '';
    buttons.push(start === '' ? button : { ...button, label: `${button.label}: ${start}` });
  }
  return areValidButtons(buttons) ? buttons : given;
}

async function buttonsOf(args: PayloadPart): Promise<PlacedButton[]> {
  const names = await loadEmojiNames();
  // The whole group would see a button that is meant for some people.
  const isPublic = (part: PayloadPart): boolean => part.lenient().parts('visible_to_user_ids').length === 0;
  const blocks = [args, ...args.parts('attachments')].flatMap((one) => one.parts('blocks'));
  return blocks.filter(isPublic).flatMap((block, row) =>
    [...block.parts('elements'), block.part('accessory')]
      .filter((one) => one.text('type') === 'button' && isPublic(one))
      .map((one, i): PlacedButton => {
        const [style, value, url] = [one.text('style'), one.exact('value'), one.text('url')];
        const button: Button = {
          id: one.text('action_id') || `button${i}`,
          rowId: block.text('block_id') || `row${row}`,
          label: withEmoji(one.part('text').text('text'), names),
          ...(value && { value }),
          ...(url && { url }),
          ...((style === 'primary' || style === 'danger') && { style }),
        };
        return { button, beside: block.lenient().part('text').text('text') };
      }),
  );
}
