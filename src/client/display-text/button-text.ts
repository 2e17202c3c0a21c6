import type { Button } from '../../model/content/content.js';
import { printable } from './printable.js';

export { isMisleading } from '../../model/markup/misleading-label.js';

/** A link's address is always shown. */
export function buttonText({ label, url }: Button): string {
  return printable(url === undefined ? `[${label}]` : `[${label}] ${url}`);
}
