import { joined } from '../../../../model/markup/markup-writer.js';
import { bodyText, cardText } from '../../../../model/slack/card.js';
import { controlsIn, missingControlsNote } from '../../../../model/slack/controls.js';
import { loadEmojiNames } from '../../../../model/slack/emoji-names.js';
import { normalized } from '../../../../model/slack/mrkdwn.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { fromSlackMarkup } from '../../../../model/slack/slack-markup.js';
import type { SlackNames } from '../../../../model/slack/slack-markup.js';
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
  return withNote(await slackText(payload), missingControlsNote(controlsIn(payload, await loadEmojiNames())));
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
