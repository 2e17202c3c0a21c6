import type { WaitingFile } from '../../../../src/client/outbox/outbox-files.js';
import { Observable } from '../../../../src/client/async/observable.js';
import { maxFiles } from '../../../../src/client/rules/limits.js';
import { encryptionLimits, isEncrypted } from '../../../../src/model/content/encryption.js';
import type { Voice } from '../../../../src/model/content/file-kind.js';
import { legacyFileKind } from '../../../../src/model/content/legacy.js';
import { inTime } from '../../session/storage/database.js';
import type { PageStorage } from '../../browser/page-storage.js';
import { sentName } from '../file-types/file-name.js';
import { isReadable } from '../transfer/is-readable.js';
import type { PendingBlobs } from '../transfer/pending-blobs.js';
import { t } from '../../i18n/translate.js';

export type ChosenFile = {
  readonly id: string;
  readonly name: string;
  readonly content: File;
  /** Only of a recording. */
  readonly voice?: Voice | undefined;
  /** The browser stores the content. Resolves to the id under which it is kept. */
  readonly kept: Promise<string>;
};

export type Chosen = {
  readonly files: readonly ChosenFile[];
  /** Send pictures and videos with their private details. */
  readonly keepDetails: boolean;
  /** Why files were not added, or nothing could be recorded. */
  readonly problem: string;
};

const none: Chosen = { files: [], keepDetails: false, problem: '' };

const storagePrefix = 'holdfast/chosen ';
/** Is set for a moment when a content is stored, because its id is listed before other tabs can read it. */
const storedKey = 'holdfast/chosen-stored';

/**
 * The files that are chosen for the next message of each conversation. The browser stores them at once, and
 * `storage` has their ids, so that they wait like drafts. Several tabs can show the same file. Its stored content belongs
 * to the tab that takes the id out of `storage`, to send or to remove it.
 */
export class ChosenFiles {
  private readonly all = new Map<string, Chosen>();
  /** What each call of `clear` was for. */
  private readonly cleared: ((draft: string) => boolean)[] = [];
  /** The drafts that were restored. They follow the changes of other tabs. */
  private readonly followed = new Set<string>();
  /** Ids of files that other tabs can have. A file that the browser has failed to store or list is only here. */
  private readonly shared = new Set<string>();
  private readonly view = new Observable(() => new Map(this.all));
  readonly subscribe = this.view.subscribe;

  constructor(
    private readonly contents: Pick<PendingBlobs, 'add' | 'get' | 'remove'>,
    private readonly newId: () => string,
    private readonly storage: PageStorage,
  ) {}

  /** `draft`: the name of the conversation's draft. */
  get(draft: string): Chosen {
    return this.all.get(draft) ?? none;
  }

  /** Chooses again what was chosen before the page was loaded, or in another tab. */
  async restore(draft: string): Promise<void> {
    this.followed.add(draft);
    const missing = await this.load(draft);
    if (missing.length === 0) return;
    // A content that can't be read at the moment stays listed.
    this.unlist(
      draft,
      missing.flatMap(({ id, isLost }) => (isLost ? [id] : [])),
    );
    this.setProblem(draft, t('messages.chosenMissing'));
  }

  /** Call this when another tab has changed the storage. `key`: undefined if it has removed everything. */
  changedElsewhere(key: string | undefined): void {
    for (const draft of new Set([...this.followed, ...this.all.keys()]))
      if (key === undefined || key === storedKey || key === storagePrefix + draft) this.refresh(draft);
  }

  /** Drops the files that another tab has sent, removed or replaced, and loads its new ones. True if any was dropped. */
  refresh(draft: string): boolean {
    const [chosen, listed] = [this.get(draft), this.listed(draft)];
    const files = chosen.files.filter(({ id }) => listed.includes(id) || !this.shared.has(id));
    const hasDropped = files.length < chosen.files.length;
    if (hasDropped) this.change(draft, { ...chosen, files });
    // A content that is missing may still be on its way to the disk.
    void this.load(draft);
    return hasDropped;
  }

  /** Ids of the chosen files of all tabs and accounts. */
  allIds(): readonly string[] {
    return this.listedDrafts().flatMap((draft) => this.listed(draft));
  }

  /** Removes the files of these drafts from the page and from the disk. */
  async clear(isMeant: (draft: string) => boolean): Promise<void> {
    this.cleared.push(isMeant);
    const drafts = new Set([...this.all.keys(), ...this.listedDrafts()].filter(isMeant));
    const removals = [...drafts].flatMap((draft) => {
      const { files } = this.get(draft);
      this.change(draft, none);
      return this.unlist(draft, this.listed(draft)).map(async (id) =>
        this.contents.remove(await (files.find((file) => file.id === id)?.kept ?? id)),
      );
    });
    // What is left after an error is removed later.
    await Promise.allSettled(removals);
  }

  /** For files that are still to come. The result says whether a draft was cleared after this call. */
  watchClearing(): (draft: string) => boolean {
    const { length } = this.cleared;
    return (draft) => this.cleared.slice(length).some((isMeant) => isMeant(draft));
  }

  /** Whether any conversation has such a file. */
  has(isWanted: (file: ChosenFile, draft: string) => boolean): boolean {
    return [...this.all].some(([draft, { files }]) => files.some((file) => isWanted(file, draft)));
  }

  /** The files are chosen at once, so that a message that is sent right away has them. Unreadable ones go again. */
  async add(draft: string, offered: readonly File[], voice?: Voice): Promise<void> {
    const { files, ...rest } = this.get(draft);
    const limit = draft.split(' ').some(isEncrypted) ? encryptionLimits.fileBytes : Infinity;
    const added = offered.filter(({ size }) => size <= limit);
    const tooLarge = added.length < offered.length ? t('encrypted.fileTooLarge') : '';
    const next = added.slice(0, Math.max(0, maxFiles - files.length)).map((content) => {
      const [id, readable] = [this.newId(), isReadable(content)];
      const kept = readable.then(async (is) => (is ? this.store(id, content) : id));
      return { readable, file: { id, name: sentName(content), content, voice, kept } };
    });
    const problem = next.length < added.length ? t('files.tooMany', { max: maxFiles }) : tooLarge;
    this.list(
      draft,
      next.map(({ file }) => file.id),
    );
    this.change(draft, { ...rest, files: [...files, ...next.map(({ file }) => file)], problem });
    for (const { readable, file } of next) {
      if (await readable) continue;
      // The conversation may have another name by now.
      const [name] = [...this.all].find(([, chosen]) => chosen.files.includes(file)) ?? [];
      if (name === undefined) continue;
      this.remove(name, file.id);
      this.setProblem(name, t('files.notAdded'));
    }
  }

  /** Puts another file in the place of one. */
  replace(draft: string, id: string, content: File): void {
    const before = this.get(draft);
    if (!before.files.some((file) => file.id === id)) return;
    const newId = this.newId();
    const next = { id: newId, name: content.name, content, kept: this.store(newId, content) };
    const order = this.listed(draft).map((one) => (one === id ? newId : one));
    this.remove(draft, id);
    this.unlist(draft, order);
    this.list(draft, order.includes(newId) ? order : [...order, newId]);
    this.change(draft, { ...before, files: before.files.map((file) => (file.id === id ? next : file)) });
  }

  remove(draft: string, id: string): void {
    const { files, ...rest } = this.get(draft);
    const removed = files.find((file) => file.id === id);
    this.change(draft, { ...rest, files: files.filter((file) => file !== removed), problem: '' });
    if (this.unlist(draft, [id]).length === 0) return;
    // What is left after an error is removed later.
    void removed?.kept.then(async (kept) => this.contents.remove(kept)).catch(() => undefined);
  }

  /** The conversation has got another name. */
  rename(before: string, draft: string): void {
    const chosen = this.get(before);
    if (before === draft || chosen === none) return;
    this.list(draft, this.unlist(before, this.listed(before)));
    this.change(before, none);
    this.change(draft, { ...chosen, files: [...chosen.files, ...this.get(draft).files].slice(0, maxFiles) });
  }

  setProblem(draft: string, problem: string): void {
    this.change(draft, { ...this.get(draft), problem });
  }

  setKeepDetails(draft: string, keepDetails: boolean): void {
    this.change(draft, { ...this.get(draft), keepDetails });
  }

  /** Takes the files out for a message. They can be put back. */
  take(draft: string): { readonly files: Promise<readonly WaitingFile[]>; readonly putBack: () => void } {
    this.refresh(draft);
    const taken = this.get(draft);
    this.change(draft, none);
    const { files, keepDetails } = taken;
    const own = this.unlist(
      draft,
      files.map(({ id }) => id),
    );
    const isCleared = this.watchClearing();
    const waiting = files.map(async ({ id, name, content, voice, kept }): Promise<WaitingFile> => {
      // The browser has not listed it, or has lost it.
      const isGone =
        !own.includes(id) ||
        !(await inTime(this.contents.get(await kept), () => undefined).catch(() => content));
      const clientFileId = await (isGone
        ? this.contents.add(own.includes(id) ? id : this.newId(), content)
        : kept);
      return {
        name,
        size: content.size,
        clientFileId,
        kind: voice ?? null,
        ...(keepDetails && { keepDetails }),
      };
    });
    const putBack = () => {
      if (isCleared(draft)) return;
      this.list(draft, own);
      const since = this.get(draft);
      this.change(draft, { ...taken, files: [...files, ...since.files], problem: '' });
    };
    return { files: Promise.all(waiting), putBack };
  }

  /** Adds the listed files that this tab lacks. Returns those without a content. */
  private async load(draft: string): Promise<readonly { readonly id: string; readonly isLost: boolean }[]> {
    const isNew = (id: string) => !this.get(draft).files.some((file) => file.id === id);
    const read = async (id: string) => ({ id, content: await this.contents.get(id).catch(() => null) });
    const stored = await Promise.all(this.listed(draft).filter(isNew).map(read));
    const listed = this.listed(draft);
    const wanted = stored.filter(({ id }) => listed.includes(id) && isNew(id));
    const found = wanted.flatMap(({ id, content }): ChosenFile[] =>
      content instanceof File ? [restored(id, content)] : [],
    );
    for (const { id } of found) this.shared.add(id);
    const chosen = this.get(draft);
    const place = ({ id }: ChosenFile) => (listed.includes(id) ? listed.indexOf(id) : listed.length);
    const files = [...found, ...chosen.files].toSorted((a, b) => place(a) - place(b)).slice(0, maxFiles);
    if (found.length > 0) this.change(draft, { ...chosen, files });
    return wanted.flatMap(({ id, content }) =>
      content instanceof File ? [] : [{ id, isLost: content === undefined }],
    );
  }

  private async store(id: string, content: File): Promise<string> {
    const kept = await this.contents.add(id, content);
    if (kept !== id || !this.allIds().includes(id)) return kept;
    this.shared.add(id);
    this.storage.setItem(storedKey, id);
    this.storage.removeItem(storedKey);
    return kept;
  }

  private listedDrafts(): readonly string[] {
    const keys = Array.from({ length: this.storage.length }, (_, i) => this.storage.key(i) ?? '');
    return keys.filter((key) => key.startsWith(storagePrefix)).map((key) => key.slice(storagePrefix.length));
  }

  private listed(draft: string): readonly string[] {
    return this.storage.getItem(storagePrefix + draft)?.split('\n') ?? [];
  }

  private list(draft: string, ids: readonly string[]): void {
    if (ids.length > 0)
      this.storage.setItem(storagePrefix + draft, [...this.listed(draft), ...ids].join('\n'));
  }

  /** Returns those of the ids that were listed. */
  private unlist(draft: string, ids: readonly string[]): readonly string[] {
    const listed = this.listed(draft);
    const left = listed.filter((id) => !ids.includes(id));
    if (left.length === 0) this.storage.removeItem(storagePrefix + draft);
    else this.storage.setItem(storagePrefix + draft, left.join('\n'));
    return listed.filter((id) => ids.includes(id));
  }

  private change(draft: string, chosen: Chosen): void {
    if (chosen.files.length === 0 && chosen.problem === '') this.all.delete(draft);
    else this.all.set(draft, chosen);
    this.view.changed();
  }
}

/** A stored file has only a name and a content. */
function restored(id: string, content: File): ChosenFile {
  const kind = legacyFileKind(content);
  const voice = kind?.type === 'voice' ? kind : undefined;
  return { id, name: sentName(content), content, voice, kept: Promise.resolve(id) };
}
