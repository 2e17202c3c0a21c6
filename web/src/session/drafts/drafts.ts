import { isEncrypted } from '../../../../src/model/content/encryption.js';
import type { PageStorage } from '../../browser/page-storage.js';

type Draft = {
  /** The text in the field. */
  readonly text: string;
  /** Texts that were sent but are not in the outbox yet. */
  readonly sending: readonly string[];
};

/**
 * The unsent texts of an account, by conversation. They are in local storage, which writes at once, so
 * nothing is lost if the tab closes while somebody types, or before the outbox has stored a message.
 */
export class Drafts {
  private readonly prefix: string;
  private readonly listeners = new Set<() => void>();
  private readonly drafts = new Map<string, Draft>();
  /** New names of conversations by their old ones. */
  private readonly renamed = new Map<string, string>();
  private version = 0;

  constructor(
    accountId: string,
    private readonly storage: PageStorage,
  ) {
    this.prefix = `holdfast/draft/${accountId}/`;
  }

  /** The text in the field. */
  get(conversation: string): string {
    const name = this.nameOf(conversation);
    return this.drafts.get(name)?.text ?? this.storage.getItem(this.keyOf(name)) ?? '';
  }

  /** Whether a draft has no text, neither in the field nor on its way out of it. */
  isBlank(conversation: string): boolean {
    const { text, sending } = this.draft(conversation);
    return joined([...sending, text]).trim() === '';
  }

  /** Makes both names refer to the same conversation, also for texts that are being sent. */
  rename(before: string, name: string): void {
    if (this.nameOf(before) === name) return;
    const [begun, known] = [this.draft(before), this.draft(name)];
    const isEmpty = joined([...begun.sending, begun.text]) === '';
    if (!isEmpty) this.change(before, { text: '', sending: [] });
    this.renamed.set(before, name);
    if (isEmpty) return;
    const text = joined([known.text, begun.text]);
    this.change(name, { text, sending: [...known.sending, ...begun.sending] });
  }

  /** An empty text removes the draft. */
  set(conversation: string, text: string): void {
    if (this.get(conversation) === text) return;
    this.change(conversation, { ...this.draft(conversation), text });
  }

  /**
   * Clears the field while `send` runs. If `send` throws, puts the text back in front of anything typed
   * since, and throws the same error.
   */
  async send(conversation: string, send: (text: string) => Promise<unknown>): Promise<void> {
    const { text, sending } = this.draft(conversation);
    // It begins first, so that the page shows the message and the empty field in one go.
    const sent = (async () => send(text))();
    this.change(conversation, { text: '', sending: [...sending, text] });
    try {
      await sent;
      const draft = this.draft(conversation);
      this.change(conversation, { ...draft, sending: without(draft.sending, text) });
    } catch (error) {
      const draft = this.draft(conversation);
      this.change(conversation, {
        text: joined([text, draft.text]),
        sending: without(draft.sending, text),
      });
      throw error;
    }
  }

  /** Names of all stored drafts. */
  names(): readonly string[] {
    const { prefix, storage } = this;
    const keys = Array.from({ length: storage.length }, (_, i) => storage.key(i) ?? '');
    return keys
      .filter((key) => key.startsWith(prefix))
      .map((key) => key.slice(prefix.length).replace(/^encrypted: /, ''));
  }

  /** Removes all drafts of the account. */
  clear(): void {
    this.drafts.clear();
    for (const name of this.names()) this.storage.removeItem(this.keyOf(name));
  }

  /** Call this when another tab has changed the storage. `key`: undefined if it has removed everything. */
  changedElsewhere(key: string | undefined): void {
    const changed = [...this.drafts.keys()].filter((name) => key === undefined || key === this.keyOf(name));
    // A text that is being sent from here is no longer in the field, and is removed from the storage soon.
    for (const name of changed) if (this.drafts.get(name)?.sending.length === 0) this.drafts.delete(name);
    if (key === undefined || key.startsWith(this.prefix)) this.notify();
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  };

  /** Changes with every change of the drafts. */
  readonly getVersion = (): number => this.version;

  private draft(conversation: string): Draft {
    return this.drafts.get(this.nameOf(conversation)) ?? { text: this.get(conversation), sending: [] };
  }

  /** The name under which a draft is stored now. */
  nameOf(conversation: string): string {
    return this.renamed.get(conversation) ?? conversation;
  }

  /** The drafts of encrypted conversations are stored with a mark. */
  private keyOf(name: string): string {
    return `${this.prefix}${name.split(' ').some(isEncrypted) ? 'encrypted: ' : ''}${name}`;
  }

  private change(conversation: string, draft: Draft): void {
    const kept = joined([...draft.sending, draft.text]);
    const name = this.nameOf(conversation);
    if (kept === '') this.drafts.delete(name);
    else this.drafts.set(name, draft);
    if (kept === '') this.storage.removeItem(this.keyOf(name));
    else this.storage.setItem(this.keyOf(name), kept);
    this.notify();
  }

  private notify(): void {
    this.version += 1;
    for (const listener of [...this.listeners]) listener();
  }
}

function joined(texts: readonly string[]): string {
  return texts.filter((text) => text !== '').join('\n');
}

/** Removes the first text that is equal. */
function without(texts: readonly string[], text: string): readonly string[] {
  const at = texts.indexOf(text);
  return texts.filter((_, i) => i !== at);
}
