// A stored button has only an id and the id of its row, and the pair must be unique. What else Slack's payloads need is
// written into these two, so that every node and every export can handle the buttons.

import type { Button } from '../../model/content/content.js';

/** The attachment that a legacy button belongs to. `number` begins at 1. */
export type LegacyRow = { readonly number: number; readonly callbackId: string };

export function legacyRowId({ number, callbackId }: LegacyRow): string {
  return `attachment ${number}:${callbackId}`;
}

/** Undefined for the button of a block. */
export function legacyRowOf({ rowId = '' }: Button): LegacyRow | undefined {
  const [, number, callbackId = ''] = /^attachment ([1-9]\d{0,2}):(.*)$/.exec(rowId) ?? [];
  return number === undefined ? undefined : { number: Number(number), callbackId };
}

/** `earlier`: the number of buttons with this name before it in its row. Legacy buttons usually share their name. */
export function buttonId(name: string, earlier: number): string {
  return earlier === 0 ? name : `${name} (copy ${earlier + 1})`;
}

/** The `action_id`, or a legacy button's `name`. */
export function actionName({ id }: Button): string {
  return id.replace(/ \(copy \d+\)$/, '');
}
