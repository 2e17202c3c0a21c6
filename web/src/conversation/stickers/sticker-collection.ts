import type { PersonalSticker } from '../../../../src/client/files/personal-sticker.js';
import { StickerClient } from '../../../../src/client/files/sticker-client.js';
import type { Message } from '../../../../src/client/types.js';
import { fallbackName } from '../../../../src/model/content/fallback.js';
import { fileClientOf } from '../../files/transfer/file-client.js';
import { loadWhole } from '../../files/transfer/file-source.js';
import type { OpenSession } from '../../session/app.js';
import { sharedList, type ListSource } from '../../session/use-live-list.js';

const collections = new WeakMap<OpenSession['model'], StickerCollection>();

/** The user's stickers. Methods throw ClientError. */
export class StickerCollection {
  /** Latest first. */
  readonly source: ListSource<PersonalSticker> = {
    load: async () => this.service.list(),
    changed: 'stickersChanged',
    isShared: true,
  };
  /** By the id of the file. They are sent from here, also without a connection. */
  private readonly contents = new Map<string, Promise<Blob>>();
  private readonly client: OpenSession['session']['client'];
  private readonly service: StickerClient;

  private constructor(private readonly open: OpenSession) {
    this.client = open.session.client;
    this.service = StickerClient.of(this.client);
  }

  static of(open: OpenSession): StickerCollection {
    const collection = collections.get(open.model) ?? new StickerCollection(open);
    collections.set(open.model, collection);
    return collection;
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
    await sharedList(this.open, this.source).load();
  }

  /** Copies the sticker of a message. False if the user has it already. */
  async add({ files: [file] = [], conversationId, seq }: Message): Promise<boolean> {
    return file !== undefined && this.service.add({ fileId: file.id, conversationId, seq });
  }

  async remove({ kind, file }: PersonalSticker): Promise<void> {
    await this.service.remove(kind.id);
    this.contents.delete(file.id);
    await sharedList(this.open, this.source).load();
  }
}
