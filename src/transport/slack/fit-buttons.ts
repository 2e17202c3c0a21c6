import { areValidButtons } from '../../chat/message-log/buttons.js';
import type { Button } from '../../model/content/content.js';
import { interactionLimits } from '../../model/content/interactions.js';
import { shortened, type Control } from '../../model/slack/controls.js';
import type { PayloadPart } from '../../model/slack/payload-part.js';
import { buttonId, legacyRowId } from './button-ids.js';
import type { Warning, Warnings } from './warnings.js';

/** The controls that become buttons, in their order. Warns of the others, and of changes. `asks`: confirmations can be stored. */
export function fitButtons(controls: readonly Control[], warnings: Warnings): Map<Control, Button> {
  const kept = new Map<Control, Button>();
  const counts = new Map<string, number>();
  // A link is also in the text, so it is the first to give up its place.
  for (const control of controls.toSorted((a, b) => Number(a.isLink) - Number(b.isLink))) {
    const given = buttonOf(control);
    const key = JSON.stringify([given.rowId, given.id]);
    const earlier = counts.get(key) ?? 0;
    const confirm = control.element.has('confirm') && { confirm: { title: '', text: '' } };
    const button = { ...given, ...confirm, id: buttonId(given.id, earlier) };
    const problem = problemOf(control, button, [...kept.values()]);
    if (problem) {
      warnings.add(problem);
      continue;
    }
    counts.set(key, earlier + 1);
    kept.set(control, button);
    if (earlier > 0 && !control.isLegacy) warnings.add('duplicate_action_id');
    if (button.label !== control.label) warnings.add('button_label_truncated');
  }
  // A dialog's words get the room that is left. Without them, clients ask with the button's label.
  for (const [control, button] of kept) {
    if (!button.confirm) continue;
    kept.set(control, { ...button, confirm: questionOf(control.element.part('confirm')) });
    if (!areValidButtons([...kept.values()])) kept.set(control, button);
  }
  return new Map([...kept].sort(([a], [b]) => controls.indexOf(a) - controls.indexOf(b)));
}

function buttonOf({ element, label, parent, isLegacy, row, column }: Control): Button {
  const [style, value, url] = [element.text('style'), element.exact('value'), element.text('url')];
  return {
    id: element.text(isLegacy ? 'name' : 'action_id') || `button${column}`,
    rowId: isLegacy
      ? legacyRowId({ number: row + 1, callbackId: parent.text('callback_id') })
      : parent.text('block_id') || `row${row}`,
    label: shortened(label, interactionLimits.maxLabelLength),
    ...(value && { value }),
    ...(url && { url }),
    ...((style === 'primary' || style === 'danger') && { style }),
  };
}

/** A block has text objects where a legacy action has strings. */
function questionOf(dialog: PayloadPart): NonNullable<Button['confirm']> {
  const textOf = (name: string): string =>
    (dialog.text(name) || dialog.part(name).text('text'))
      .toWellFormed()
      .replace(/(?!\n)[\p{Cc}\p{Zl}\p{Zp}]/gu, ' ');
  return {
    title: shortened(textOf('title').replaceAll('\n', ' '), interactionLimits.maxConfirmTitleLength),
    text: shortened(textOf('text'), interactionLimits.maxConfirmTextLength),
  };
}

/** Ids and values are never shortened, because the app would act on something else than it has offered. */
function problemOf(control: Control, button: Button, others: readonly Button[]): Warning | undefined {
  // The whole group would see a button that is meant for some people.
  if (control.isPrivate) return 'private_element_hidden';
  if (!control.isButton) return 'element_unsupported';
  if (!areValidButtons([{ ...button, url: '' }])) return 'button_too_large';
  if (!areValidButtons([button])) return 'button_url_unsupported';
  const isFull = others.length >= interactionLimits.maxButtons || !areValidButtons([...others, button]);
  return isFull ? 'too_many_buttons' : undefined;
}
