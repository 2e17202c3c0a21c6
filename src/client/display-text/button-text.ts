import type { Button } from '../../model/content/content.js';
import { printable } from './printable.js';

export { isMisleading } from '../../model/markup/misleading-label.js';

/** A link's address is always shown. */
export function buttonText({ label, url }: Button): string {
  return printable(url === undefined ? `[${label}]` : `[${label}] ${url}`);
}

/** What to ask before a press. Undefined if the button needs no confirmation. */
export function questionText({ label, confirm }: Button): string | undefined {
  return confirm && printable([confirm.title || `${label}?`, confirm.text].join('\n').trim(), true);
}
