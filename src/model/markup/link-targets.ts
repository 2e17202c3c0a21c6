import { unescaped } from './entities.js';

export type LinkTarget = { readonly href: string; readonly title: string };

/** Characters that references may add to a text, which could otherwise repeat a long address thousands of times. */
const maxExpansion = 64 * 1_024;

/** Undefined for other schemes than http, https and mailto, and with a username, which hides the host. */
export function safeHref(typed: string): string | undefined {
  // Browsers would read a backslash as a slash.
  const address = typed.replaceAll('\\', '%5C');
  if (!/^(?:https?:\/\/|mailto:)[^\p{Cc}\p{Bidi_C}]+$/iu.test(address) || !URL.canParse(address))
    return undefined;
  const { href, username, password } = new URL(address);
  return username + password === '' ? href : undefined;
}

/** Both as typed: the address with or without angle brackets, the title with its quotation marks. */
export function linkTarget(address: string, title = ''): LinkTarget | undefined {
  const href = safeHref(unescaped(address.startsWith('<') ? address.slice(1, -1) : address));
  return href === undefined ? undefined : { href, title: unescaped(title.slice(1, -1)) };
}

/** The lines of a text that have the form `[label]: address`. */
export class LinkDefinitions {
  private readonly byLabel = new Map<string, LinkTarget & { readonly at: number }>();
  private readonly isUsedAt = new Map<number, boolean>();
  private expansion = 0;

  get isEmpty(): boolean {
    return this.byLabel.size === 0;
  }

  /** The first definition of a label counts. */
  add(at: number, label: string, target: LinkTarget): void {
    if (this.byLabel.has(folded(label))) return;
    this.byLabel.set(folded(label), { ...target, at });
    this.isUsedAt.set(at, false);
  }

  hasAt(at: number): boolean {
    return this.isUsedAt.has(at);
  }

  use(label: string): LinkTarget | undefined {
    const found = this.byLabel.get(folded(label));
    if (!found || this.expansion > maxExpansion) return undefined;
    this.expansion += found.href.length + found.title.length;
    this.isUsedAt.set(found.at, true);
    return found;
  }

  /** Returns whether there were any, so that the text has to be read again. */
  removeUnused(): boolean {
    const { size } = this.byLabel;
    for (const [label, { at }] of this.byLabel) {
      if (this.isUsedAt.get(at)) continue;
      this.byLabel.delete(label);
      this.isUsedAt.delete(at);
    }
    this.expansion = 0;
    return this.byLabel.size < size;
  }
}

function folded(label: string): string {
  return label.trim().replace(/\s+/g, ' ').toLowerCase().toUpperCase();
}
