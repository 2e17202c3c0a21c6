import { createHash, randomBytes } from 'node:crypto';
import type { Caller } from '../../src/chat/context/types.js';
import { systemRandom } from '../../src/client/async/random.js';
import { inOrder } from '../../src/data/store-io/in-order.js';
import type { Chat } from '../../src/features/create-chat.js';
import { noPictures, type Pictures } from '../../src/features/messaging/files/pictures.js';
import { wordAt } from '../testbed/words.js';
import type { Pace } from './pace.js';

/** Every file up to 256 KiB has one hash. Small ones spare the disk. */
const maxBytes = 16_384;

export type TeamFile = { readonly id: string; readonly hash: string };

type Uploading = {
  readonly chat: Chat;
  readonly clock: { now: number };
  readonly random: () => number;
  readonly pace: Pace;
};

/** Gives files the types and sizes that their names suggest. */
export const picturesByName: Pictures = {
  ...noPictures,
  async examine({ name, size }) {
    if (name.endsWith('.pdf'))
      return Promise.resolve({ type: 'application/pdf', width: 0, height: 0, preview: false });
    if (name.endsWith('.jpg')) return { type: 'image/jpeg', width: 4_032, height: 3_024, preview: true };
    return { type: 'image/png', width: 300 + (size % 1_613), height: 200 + (size % 877), preview: true };
  },
};

/** Uploads a screenshot, a photo or a document. */
export async function upload({ chat, clock, random, pace }: Uploading, sender: Caller): Promise<TeamFile> {
  const bytes = randomBytes(1 + Math.floor(random() * maxBytes));
  const request = {
    name: nameOf(random, clock.now),
    size: bytes.length,
    clientFileId: systemRandom.id(),
    keepDetails: false,
  };
  const { id } = await pace.run(async () => chat.files.create(sender, request));
  await pace.run(async () => {
    clock.now += Math.floor(random() * 2_000);
    return chat.files.upload(sender, { fileId: id, offset: 0 }, inOrder([bytes]));
  });
  return { id, hash: createHash('sha256').update(bytes).digest('hex') };
}

export async function downloadHash(
  chat: Chat,
  caller: Caller,
  { id }: TeamFile,
  message: { readonly conversationId: string; readonly seq: number },
): Promise<string> {
  const { file, read } = await chat.files.open(caller, { fileId: id, message });
  const hash = createHash('sha256');
  for await (const bytes of read(0, file.size)) hash.update(bytes);
  return hash.digest('hex');
}

function nameOf(random: () => number, now: number): string {
  const kind = random();
  const time = new Date(now).toISOString();
  if (kind < 0.5) return `Screenshot ${time.slice(0, 10)} at ${time.slice(11, 19).replaceAll(':', '.')}.png`;
  if (kind < 0.7) return `IMG_${1_000 + Math.floor(random() * 9_000)}.jpg`;
  return `${[1, 2, 3].map(() => wordAt(random())).join(' ')}.pdf`;
}
