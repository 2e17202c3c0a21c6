import { joined } from '../../../../model/markup/markup-writer.js';
import { bodyText, cardBlocks, cardText } from '../../../../model/slack/card.js';
import { controlsIn, missingControlsNote, type Control } from '../../../../model/slack/controls.js';
import { loadEmojiNames } from '../../../../model/slack/emoji-names.js';
import { normalized } from '../../../../model/slack/mrkdwn.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { fromSlackMarkup, type SlackNames } from '../../../../model/slack/slack-markup.js';
import { unknownParts } from '../../../../model/slack/unknown-parts.js';
import { fitText, withNote } from './fit-text.js';
import { PayloadError, payloadOf } from './payload.js';

/** Number of characters that are converted. More would not fit into a message. */
const maxSource = 200_000;

/** Whether the answer to a slash command is only for the person who asked. */
export function isEphemeralResponse({ body }: { readonly body: string }): boolean {
  try {
    return payloadOf(JSON.parse(body)).text('response_type') === 'ephemeral';
  } catch {
    // Plain text, or JSON whose fault `responseText` reports.
    return false;
  }
}

/** What the receiver of a slash command has answered: JSON in Slack's form, or plain text. '': nothing. */
export async function responseText({
  type,
  body,
}: {
  readonly type: string;
  readonly body: string;
}): Promise<string> {
  // Flask, Express and PHP call every answer HTML unless they are told otherwise.
  if (/html/i.test(type) && /^\s*<(?![@#]|!(?:here|channel)|https?:)/i.test(body)) return '';
  if (!/json/i.test(type) && !/^\s*\{.*"(?:text|blocks|attachments)"\s*:/s.test(body)) return fitText(body);
  try {
    const value: unknown = body.trim() === '' ? null : JSON.parse(body);
    // FastAPI sends these if a handler returns nothing, or a text.
    if (value === null || typeof value === 'string') return fitText(value ?? '');
    return await textWithoutButtons(payloadOf(value));
  } catch (error) {
    return `The response couldn't be read: ${error instanceof PayloadError ? error.message : 'it is not JSON'}.`;
  }
}

export async function slackText(payload: PayloadPart, names: SlackNames = {}): Promise<string> {
  const source = bareCardText(payload) || messageText(payload) || normalized(payload.text('fallback'));
  return fitText(fromSlackMarkup(source.slice(0, maxSource), { ...names, emoji: await loadEmojiNames() }));
}

/** For a message that can't have buttons. */
export async function textWithoutButtons(payload: PayloadPart): Promise<string> {
  const text = await slackText(payload);
  const controls = controlsIn(payload, await loadEmojiNames());
  // Nobody reads a webhook's answer, so readers are told if no text stands in for a part.
  const isLost =
    text !== '' &&
    withUnreadableParts(payload, controls).some((one) => !one.text('text') && !one.text('fallback'));
  return withNote(text, joined([missingControlsNote(controls), isLost ? unreadableNote : '']));
}

export const unreadableNote = "⚠️ This message has content that can't be shown here.";

/** The message and those of its cards that have a block or an element of which nothing can be shown. */
export function withUnreadableParts(
  payload: PayloadPart,
  controls: readonly Control[],
): readonly PayloadPart[] {
  const withControls = new Set(controls.map(({ parent }) => parent.toJSON()));
  const message = payload.lenient();
  return [message, ...message.parts('attachments')].filter((one) =>
    unknownParts(cardBlocks(one)).some((part) => !withControls.has(part.toJSON())),
  );
}

function messageText(payload: PayloadPart): string {
  const cards = payload.parts('attachments').map((card) => cardText(card));
  return joined([bodyText(payload).trimEnd(), joined(cards, '\n\n')]);
}

/** Slack also takes the fields of a single card without `attachments` around them. '': the payload is no such card. */
function bareCardText(payload: PayloadPart): string {
  const has = (...names: string[]) => names.some((name) => payload.has(name));
  try {
    return has('fields', 'pretext') && !has('attachments', 'blocks') ? cardText(payload) : '';
  } catch (error) {
    // A script can mean something else by these names.
    if (error instanceof PayloadError) return '';
    throw error;
  }
}
