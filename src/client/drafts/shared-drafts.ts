import { isEncrypted } from '../../model/content/encryption.js';
import type { Clock } from '../async/clock.js';
import { Observable } from '../async/observable.js';
import type { ChatModel } from '../chat-model.js';
import { ClientError } from '../client-error.js';
import { allPages } from '../rpc/all-pages.js';
import type { PersonalClient } from '../rpc/personal-client.js';
import { LiveList } from '../state/live-list.js';
import type { Draft } from '../types.js';

/** Keeps a device's drafts, by conversation id. */
export interface DraftStorage {
  /** Ids of the conversations that have stored data. */
  ids(): readonly string[];
  /** The text in the input field. */
  text(id: string): string;
  /** Replaces the text in the input field. */
  write(id: string, text: string): void;
  /** The last value that was passed to `keep`; '' if there is none. */
  kept(id: string): string;
  keep(id: string, value: string): void;
}

export type SharedDraftsDependencies = {
  readonly calls: Pick<PersonalClient, 'saveDraft' | 'listDrafts'>;
  readonly model: Pick<ChatModel, 'on' | 'subscribe' | 'getSnapshot'>;
  readonly storage: DraftStorage;
  readonly clock: Clock;
};

/** The servers' draft, as this device last saw it. */
type Known = Pick<Draft, 'text' | 'version'>;

/** Milliseconds between the last key press and saving the draft. */
const savePause = 3_000;
const endPause = 300;
/** Milliseconds for which a failed save is repeated. After that it waits for the next connection. */
const patience = 5_000;

/**
 * Synchronises drafts between the user's devices. Each device remembers the version on which its text is
 * based. A newer version replaces the text if it was not changed on this device. Otherwise both are kept, and
 * the user chooses: `getSnapshot` has the other versions by conversation id. Drafts for encrypted conversations stay on
 * the device.
 */
export class SharedDrafts {
  private readonly view = new Observable<ReadonlyMap<string, Draft>>(() => new Map(this.others));
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  private readonly others = new Map<string, Draft>();
  /** The highest version seen for each conversation, including removed drafts. */
  private readonly seen = new Map<string, number>();
  /** Texts that the servers have refused, for example because they are too long. */
  private readonly refused = new Map<string, string>();
  private readonly stop = new AbortController();
  private planned = new AbortController();
  /** The conversation whose draft is being saved, and the drafts that events report meanwhile. */
  private saving: { readonly id: string; readonly told: Draft[] } | undefined;
  private turn: Promise<void> = Promise.resolve();

  constructor(private readonly parts: SharedDraftsDependencies) {}

  start(): void {
    const { model, clock } = this.parts;
    const { signal } = this.stop;
    const unlisten = model.on((event) => {
      if (event.type === 'draft') this.settle(event.draft);
    });
    signal.addEventListener('abort', () => {
      this.planned.abort();
      unlisten();
    });
    const list = new LiveList(async () => this.load(), { signal, clock, onItems: () => void this.flush() });
    list.start(model, 'draftsChanged');
  }

  /** Changes that are not saved yet are saved after the next start. */
  close(): void {
    this.stop.abort();
  }

  /** Call this after each change of a text by the user. */
  edited(id: string): void {
    const text = this.parts.storage.text(id);
    if (text === this.known(id).text) return;
    this.plan(text === '' ? endPause : savePause);
  }

  /** Saves all changes now. Call this when the user leaves a conversation. */
  async flush(): Promise<void> {
    this.planned.abort();
    const before = this.turn;
    this.turn = (async () => {
      // Ignore the error here: the caller of the earlier save gets it.
      await before.catch(() => undefined);
      for (const id of this.parts.storage.ids()) if (!(await this.save(id))) return;
    })();
    await this.turn;
  }

  /** Replaces the text on this device by the other version. */
  take(id: string): void {
    const other = this.others.get(id);
    if (!other) return;
    this.parts.storage.write(id, other.text);
    this.settled(other);
  }

  /** Replaces the other version by the text on this device. */
  async keepOwn(id: string): Promise<void> {
    const other = this.others.get(id);
    if (!other) return;
    this.settled(other);
    await this.flush();
  }

  /** Call this after a rewind, which uses versions again. The texts on this device then count as not saved. */
  forgetVersions(): void {
    const { storage } = this.parts;
    for (const id of storage.ids()) storage.keep(id, '');
    this.seen.clear();
    this.others.clear();
    this.view.changed();
  }

  private async load(): Promise<readonly Draft[]> {
    const { calls, storage } = this.parts;
    const { signal } = this.stop;
    let version = 0;
    const drafts = await allPages(async (request) => {
      const page = await calls.listDrafts(request, { signal });
      version ||= page.lastVersion;
      return page;
    });
    const listed = new Set(drafts.map(({ conversationId }) => conversationId));
    for (const draft of drafts) this.settle(draft);
    for (const conversationId of storage.ids()) {
      const isGone = !listed.has(conversationId) && this.known(conversationId).text !== '';
      if (isGone) this.settle({ conversationId, text: '', version, saveTime: 0 });
    }
    return drafts;
  }

  /** Returns false if no server can be reached. */
  private async save(id: string): Promise<boolean> {
    const { calls, storage } = this.parts;
    const { signal } = this.stop;
    if (isEncrypted(id)) return true;
    const text = storage.text(id);
    const known = this.known(id);
    if (text === known.text || this.others.has(id) || this.refused.get(id) === text) return true;
    const saving = { id, told: [] };
    this.saving = saving;
    const knownVersion = known.text === '' ? 0 : known.version;
    try {
      const { draft, saved } = await calls.saveDraft(
        { conversationId: id, text, knownVersion },
        { signal, patience },
      );
      this.saving = undefined;
      if (saved) this.settled(draft);
      else this.decide(draft);
      return true;
    } catch (error) {
      if (signal.aborted || !(error instanceof ClientError)) {
        if (signal.aborted) return false;
        throw error;
      }
      if (error.final) this.refused.set(id, text);
      return error.final;
    } finally {
      this.saving = undefined;
      for (const draft of saving.told) this.settle(draft);
    }
  }

  /** Handles a draft from an event or an answer, which may be outdated. */
  private settle(draft: Draft): void {
    const { conversationId: id, version } = draft;
    // Only a server could have written it.
    if (isEncrypted(id)) return;
    if (this.saving?.id === id) this.saving.told.push(draft);
    else if (version > Math.max(this.known(id).version, this.seen.get(id) ?? 0)) this.decide(draft);
  }

  /** Decides what to do with a draft that this device does not know yet. */
  private decide(draft: Draft): void {
    const { storage } = this.parts;
    const { conversationId: id } = draft;
    const text = storage.text(id);
    const isChanged = text !== this.known(id).text;
    const isOther = text !== '' && draft.text !== '' && text !== draft.text;
    if (isOther && isChanged) {
      this.seen.set(id, draft.version);
      this.others.set(id, draft);
      this.view.changed();
      return;
    }
    // If the draft was removed, a text that was changed on this device stays.
    if (text !== draft.text && !(isChanged && text !== '')) storage.write(id, draft.text);
    this.settled(draft);
    if (storage.text(id) !== draft.text) this.plan(savePause);
  }

  private settled({ conversationId: id, text, version }: Draft): void {
    this.seen.set(id, version);
    this.parts.storage.keep(id, text === '' ? '' : `${version} ${text}`);
    if (this.others.delete(id)) this.view.changed();
  }

  private known(id: string): Known {
    const kept = this.parts.storage.kept(id);
    const at = kept.indexOf(' ');
    return at < 0
      ? { text: '', version: 0 }
      : { text: kept.slice(at + 1), version: Number(kept.slice(0, at)) };
  }

  private plan(pause: number): void {
    this.planned.abort();
    const { signal } = (this.planned = new AbortController());
    if (this.stop.signal.aborted) return;
    void this.parts.clock.wait(pause, signal).then(async () => {
      if (!signal.aborted) await this.flush();
    });
  }
}
