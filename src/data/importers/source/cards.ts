import { joined, quoted } from '../../../model/markup/markup-writer.js';
import { cardBlocks, cardText, type Dialect } from '../../../model/slack/card.js';
import { PayloadPart } from '../../../model/slack/payload-part.js';
import { unknownParts } from '../../../model/slack/unknown-parts.js';
import { objects, type Fields } from './json-values.js';

/** Fields of a card that lose nothing if the card converts to no text. */
const withoutWords = /^(?:id|ts|color|mrkdwn_in|callback_id|actions|files|is_\w+|(?:message_)?blocks)$/;

/**
 * A message's text, with each of its cards as a quote. Previews of links are left out, because the link is in the text.
 * Bots write cards freely, so nothing in them is a mistake.
 */
export function withCards(text: string, cards: unknown, dialect: Dialect): string {
  const texts = shownCards(text, cards).map((card) => cardText(new PayloadPart(card), dialect, quoted));
  return joined([text, joined(texts, '\n\n')]);
}

/** The types of what `withCards` can't convert. A card of which nothing is understood is an `attachment`. */
export function unknownInCards(text: string, cards: unknown): readonly string[] {
  return shownCards(text, cards).flatMap((card) => {
    const parts = unknownParts(cardBlocks(new PayloadPart(card)));
    if (parts.length > 0) return parts.map((part) => part.text('type') || 'block');
    const hasContent = Object.entries(card).some(
      ([name, value]) => !withoutWords.test(name) && !isBlank(value),
    );
    return hasContent && cardText(new PayloadPart({ ...card, color: '' })) === '' ? ['attachment'] : [];
  });
}

function isBlank(value: unknown): boolean {
  return !value || (typeof value === 'object' && Object.keys(value).length === 0);
}

function shownCards(text: string, cards: unknown): readonly Fields[] {
  return objects(cards).filter((card) => text === '' || !isPreview(card));
}

export function isPreview(card: Fields): boolean {
  return card.is_share !== true && Boolean(card.from_url ?? card.original_url);
}

/** The files of the messages that somebody has forwarded. */
export function forwardedFiles(cards: unknown): readonly Fields[] {
  return objects(cards).flatMap((card) => (card.is_share === true ? objects(card.files) : []));
}
