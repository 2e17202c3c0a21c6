import { Observable } from '../../../../src/client/async/observable.js';
import type { PersonalSticker } from '../../../../src/client/files/personal-sticker.js';
import { StickerClient } from '../../../../src/client/files/sticker-client.js';
import type { ChatEvent, Message } from '../../../../src/client/types.js';
import { fallbackName } from '../../../../src/model/content/fallback.js';
import { fileClientOf } from '../../files/transfer/file-client.js';
import { loadWhole } from '../../files/transfer/file-source.js';
import type { OpenSession } from '../../session/app.js';

const collections = new WeakMap<OpenSession['model'], StickerCollection>();

/** The user's stickers, which follow the changes of other devices. Methods throw ClientError. */
export class StickerCollection {
  /** Latest first. Undefined until a server has listed them. */
  private stickers: readonly PersonalSticker[] | undefined;
  private readonly view = new Observable(() => ({ stickers: this.stickers }));
  readonly subscribe = this.view.subscribe;
  readonly getSnapshot = this.view.getSnapshot;
  /** By the id of the file. They are sent from here, also without a connection. */
  private readonly contents = new Map<string, Promise<Blob>>();
  /** Numbers of listings, so that a late response does not replace a newer one. */
  private readonly listings = { begun: 0, shown: 0 };

  private constructor(
    private readonly client: OpenSession['session']['client'],
    private readonly service: StickerClient,
  ) {}

  static of({ model, session: { client }, saved }: OpenSession): StickerCollection {
    const known = collections.get(model);
    if (known) return known;
    const collection = new StickerCollection(
      client,
      StickerClient.of(client, fileClientOf(client), saved.username),
    );
    collections.set(model, collection);
    model.on((event) => collection.apply(event));
    return collection;
  }

  async load(): Promise<void> {
    const listing = (this.listings.begun += 1);
    const stickers = await this.service.list();
    if (listing < this.listings.shown) return;
    this.listings.shown = listing;
    this.stickers = stickers;
    this.view.changed();
  }

  async content({ file, place: { conversationId = '', seq = 0 } }: PersonalSticker): Promise<Blob> {
    const content =
      this.contents.get(file.id) ??
      loadWhole(fileClientOf(this.client), { file, conversationId, seq }, new AbortController().signal);
    this.contents.set(file.id, content);
    content.catch(() => this.contents.delete(file.id));
    return content;
  }

  /** `content`: a picture in the size of a sticker. */
  async create(content: Blob): Promise<void> {
    const clientFileId = this.client.random.id();
    const kind = { type: 'sticker', id: clientFileId.slice(0, 8) } as const;
    const name = fallbackName(kind, content.type);
    const file = await fileClientOf(this.client).upload({ name, kind, content, clientFileId });
    await this.service.add({ fileId: file.id });
    await this.load();
  }

  /** Copies the sticker of a message. False if the user has it already. */
  async add({ files: [file] = [], conversationId, seq }: Message): Promise<boolean> {
    return file !== undefined && this.service.add({ fileId: file.id, conversationId, seq });
  }

  async remove({ kind, file }: PersonalSticker): Promise<void> {
    await this.service.remove(kind.id);
    this.contents.delete(file.id);
    await this.load();
  }

  private apply(event: ChatEvent): void {
    const isStale =
      event.type === 'stickersChanged' || (event.type === 'resync' && event.conversationId === undefined);
    // If this fails, the next opening of the stickers lists them.
    if (isStale) this.load().catch(() => undefined);
  }
}
