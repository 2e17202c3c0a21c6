import type { DraftFolder } from '../../client-node/draft-folder.js';
import type { ChatModel } from '../../client/chat-model.js';
import type { ChatSession } from '../../client/chat-session.js';
import { SharedDrafts, type DraftStorage } from '../../client/drafts/shared-drafts.js';
import { PersonalClient } from '../../client/rpc/personal-client.js';
import type { Draft, Target } from '../../client/types.js';

/** Milliseconds that the last drafts may take to reach a server. */
const lastSave = 1_000;

/** What is being written in the open conversation. */
export interface DraftField {
  readonly names: Target;
  /** What is written as a new message; undefined while an old one gets another text. */
  readonly text: string | undefined;
  /** Puts what another device has written in its place. */
  take(text: string): void;
}

/** Where the draft of what is open is kept. */
export type DraftPlace = Pick<TerminalDrafts, 'load' | 'edited' | 'save' | 'leave' | 'otherOf'>;

export type TerminalDraftsDependencies = {
  readonly session: ChatSession;
  readonly model: ChatModel;
  readonly folder: DraftFolder;
  readonly field: () => DraftField | undefined;
  readonly redraw: () => void;
  /** Reports a draft that could not be read or saved. */
  readonly onProblem: (error: unknown) => void;
};

/** The drafts of this machine, which follow the person to other devices. */
export class TerminalDrafts {
  private readonly texts = new Map<string, string>();
  private readonly known = new Map<string, string>();
  private readonly shared: SharedDrafts;
  /** Changes of files, one after the other. */
  private writing: Promise<void> = Promise.resolve();

  constructor(private readonly parts: TerminalDraftsDependencies) {
    const { model, session } = parts;
    const { client } = session;
    const calls = PersonalClient.of(client);
    this.shared = new SharedDrafts({ calls, model, storage: this.storage(), clock: client.clock });
    this.shared.subscribe(parts.redraw);
  }

  async start(): Promise<void> {
    const { folder, onProblem } = this.parts;
    const { rewinds } = this.parts.session.client;
    const { generation } = rewinds;
    const rewind = (): void => {
      this.shared.forgetVersions();
      this.change(() => folder.enterGeneration(rewinds.generation));
    };
    try {
      await folder.enterGeneration(generation);
      for (const { id, text, known } of await folder.list()) {
        if (!this.texts.has(id)) this.texts.set(id, text);
        this.known.set(id, known);
      }
      if (rewinds.generation !== generation) rewind();
      rewinds.subscribe(rewind);
      this.shared.start();
    } catch (error) {
      onProblem(error);
    }
  }

  /** The draft of a thread stays on this machine. */
  ofThread(threadSeq: number): DraftPlace {
    const { folder } = this.parts;
    const nothing = () => undefined;
    const name = ({ conversationId = '' }: Target) => ({ conversationId: `${conversationId}.${threadSeq}` });
    return {
      edited: nothing,
      leave: nothing,
      otherOf: nothing,
      load: async (target) => folder.load(name(target)),
      save: async (target, text) => folder.save(name(target), text),
    };
  }

  /** Returns an empty text if there is none. Throws StateError. */
  async load(target: Target): Promise<string> {
    // What has just come from another device may not be in its file yet.
    await this.writing;
    return this.parts.folder.load(target);
  }

  /** The person has written something: other devices have it soon. */
  edited(id: string, text: string): void {
    this.texts.set(id, text);
    this.shared.edited(id);
  }

  /** Keeps it on this machine. Throws StateError. */
  async save(target: Target, text: string): Promise<void> {
    if (target.conversationId !== undefined) this.edited(target.conversationId, text);
    await this.parts.folder.save(target, text);
  }

  /** The person has left a conversation, and may go on with another device. */
  leave(): void {
    void this.shared.flush();
  }

  /** What another device has written meanwhile, where something else stands here. */
  otherOf(id: string | undefined): Draft | undefined {
    return id === undefined ? undefined : this.shared.getSnapshot().get(id);
  }

  take(id: string): void {
    this.shared.take(id);
  }

  async keepOwn(id: string): Promise<void> {
    await this.shared.keepOwn(id);
  }

  async close(): Promise<void> {
    const stop = new AbortController();
    const { clock } = this.parts.session.client;
    await Promise.race([this.shared.flush(), clock.wait(lastSave, stop.signal)]);
    stop.abort();
    this.shared.close();
    await this.writing;
  }

  private change(action: () => Promise<void>): void {
    this.writing = this.writing.then(action).catch(this.parts.onProblem);
  }

  private storage(): DraftStorage {
    const { texts, known } = this;
    const { folder, field } = this.parts;
    const openAs = (id: string) => {
      const open = field();
      return open?.names.conversationId === id ? open : undefined;
    };
    return {
      ids: () => [...new Set([...texts.keys(), ...known.keys()])],
      // The file may be some keys behind.
      text: (id) => openAs(id)?.text ?? texts.get(id) ?? '',
      write: (id, text) => {
        texts.set(id, text);
        openAs(id)?.take(text);
        this.change(() => folder.save({ conversationId: id }, text));
      },
      kept: (id) => known.get(id) ?? '',
      keep: (id, value) => {
        known.set(id, value);
        this.change(() => folder.saveKnown(id, value));
      },
    };
  }
}
