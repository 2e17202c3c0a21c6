import { literal, withEscapes } from '../markup/literal-text.js';
import { linked } from '../markup/markup-writer.js';
import { withEmoji, type EmojiNames } from './emoji-names.js';
import { PayloadPart } from './payload-part.js';

/** Something in a Slack message that people operate: a button, a menu, a picker or an input. */
export type Control = {
  readonly element: PayloadPart;
  readonly isButton: boolean;
  /** One line, never empty. */
  readonly label: string;
  /** The message's text has its address, so it is usable without being a button. */
  readonly isLink: boolean;
  /** Only for the people in `visible_to_user_ids`. */
  readonly isPrivate: boolean;
  /** The block, or for a legacy action the attachment. */
  readonly parent: PayloadPart;
  readonly isLegacy: boolean;
  /** Position of the parent among all blocks, or among the attachments. */
  readonly row: number;
  /** Position among the controls of its parent. */
  readonly column: number;
};

const controlType =
  /^(?:button|icon_button|feedback_buttons|overflow|checkboxes|radio_buttons|\w*(?:select|picker|_input))$/;
const shownAsText = new Set(['checkboxes', 'radio_buttons']);
const maxDepth = 12;
const maxNamed = 20;
const maxNameLength = 40;

/** The controls of a message's blocks and attachments, in the order in which Slack shows them. */
export function controlsIn(payload: PayloadPart, emoji: EmojiNames): Control[] {
  const message = payload.lenient();
  let blockCount = 0;
  const inBlocks = (owner: PayloadPart): Control[] =>
    owner.parts('blocks').flatMap((parent) => {
      const row = blockCount++;
      return elementsIn(parent.toJSON()).map((found, column) =>
        controlOf({ ...found, parent, isLegacy: false, row, column }, emoji),
      );
    });
  const inActions = (parent: PayloadPart, row: number): Control[] =>
    parent
      .parts('actions')
      .map((element, column) =>
        controlOf({ element, isPrivate: false, parent, isLegacy: true, row, column }, emoji),
      );
  return [
    ...inBlocks(message),
    ...message.parts('attachments').flatMap((card, row) => [...inBlocks(card), ...inActions(card, row)]),
  ];
}

/** A line that tells readers which of these controls they are missing, in Holdfast's markup. '': none. */
export function missingControlsNote(controls: readonly Control[]): string {
  const missing = controls.filter(
    ({ element, isLink, isPrivate }) => !isLink && !isPrivate && !shownAsText.has(element.text('type')),
  );
  if (missing.length === 0) return '';
  const names = missing.slice(0, maxNamed).map(({ label }) => literal(shortened(label, maxNameLength)));
  const rest = missing.length > maxNamed ? `, and ${missing.length - maxNamed} more` : '';
  return withEscapes(`⚠️ Not available here: ${names.join(', ')}${rest}`);
}

/** At most `length` characters. */
export function shortened(label: string, length: number): string {
  const characters = Array.from(label.slice(0, 2 * length + 1));
  return characters.length <= length ? label : `${characters.slice(0, length - 1).join('')}…`;
}

/** Cards, carousels and tables have their buttons at various depths. */
function elementsIn(
  value: unknown,
  isInPrivate = false,
  depth = 0,
): Pick<Control, 'element' | 'isPrivate'>[] {
  if (typeof value !== 'object' || value === null || depth > maxDepth) return [];
  const element = new PayloadPart(value);
  const isPrivate = isInPrivate || element.parts('visible_to_user_ids').length > 0;
  if (controlType.test(element.text('type'))) return [{ element, isPrivate }];
  return Object.values(value).flatMap((one) => elementsIn(one, isPrivate, depth + 1));
}

function controlOf(found: Omit<Control, 'isButton' | 'label' | 'isLink'>, emoji: EmojiNames): Control {
  const { element, parent } = found;
  const type = element.text('type') || 'button';
  const textOf = (part: PayloadPart, name: string): string => part.text(name) || part.part(name).text('text');
  const words = textOf(element, 'text') || textOf(element, 'placeholder') || textOf(parent, 'label');
  const label = withEmoji(words.slice(0, 1_000), emoji)
    .toWellFormed()
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  const targets = type === 'overflow' ? element.parts('options') : [element];
  return {
    ...found,
    isButton: type === 'button',
    label: label || type.replaceAll('_', ' '),
    isLink: targets.every((one) => linked('', one.text('url')) !== ''),
  };
}
