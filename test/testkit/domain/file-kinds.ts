import { randomUUID } from 'node:crypto';
import type { Caller } from '../../../src/chat/context/types.js';
import { noPictures, type Pictures } from '../../../src/features/messaging/files/pictures.js';
import type { StoredKind } from '../../../src/chat/tables/stored-kind.js';
import { bytesOf, filesOnDisk, inChunks } from './files.js';
import { startChat } from './test-chat.js';

/** Takes a file's content for its media type. */
export const literalPictures: Pictures = {
  ...noPictures,
  examine: async ({ size }, read) => ({
    type: String(await bytesOf(read(0, size))),
    width: 0,
    height: 0,
    preview: false,
  }),
};

/** Ann and Ben, who can upload files of any media type. */
export async function startWithKinds(options: Parameters<typeof startChat>[0] = {}) {
  const files = { ...(await filesOnDisk()), pictures: literalPictures };
  const started = await startChat({ files, ...options });
  const { chat, join } = started;
  const upload = async (caller: Caller, name: string, kind?: StoredKind, type = 'image/png') => {
    const request = { name, kind, size: type.length, clientFileId: randomUUID(), keepDetails: false };
    const { id: fileId } = await chat.files.create(caller, request);
    return chat.files.upload(caller, { fileId, offset: 0 }, inChunks(Buffer.from(type)));
  };
  const send = async (
    caller: Caller,
    username: string,
    more: Partial<Parameters<typeof chat.messages.send>[1]>,
  ) =>
    chat.messages.send(caller, {
      target: { username },
      text: '',
      clientMessageId: randomUUID(),
      knownSeq: undefined,
      ...more,
    });
  return { ...started, files, upload, send, ann: await join('ann'), ben: await join('ben') };
}
