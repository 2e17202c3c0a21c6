import { OfflineCache, pictureKeys } from '../../session/storage/offline-cache.js';
import { seal, unseal } from '../../session/storage/sealed-text.js';
import { resizePicture } from './resize-picture.js';

// Small copies of pictures that were seen, for when there is no network. A copy is only written while a kept text of its
// conversation has its file, and `OfflineCache` erases it in the transaction that ends this. A key has three lines: the
// time, the name of that text, and the id of the file.

const most = { pictures: 200, side: 420, bytes: 150_000 };
const database = new OfflineCache();

/** Undefined if there is none. */
export async function cachedThumbnail(fileId: string): Promise<Blob | undefined> {
  const sealed = await database.change(async (transaction) => {
    const store = transaction.objectStore('holder');
    const place = (await store.getAllKeys(pictureKeys())).find((key) => key.endsWith(`\n${fileId}`));
    return place === undefined ? undefined : (await store.get(place))?.picture;
  });
  return sealed && new Blob([Uint8Array.from(await unseal(sealed), (letter) => letter.charCodeAt(0))]);
}

/** `url`: of the loaded picture. False if its message is not kept, or not yet. */
export async function cacheThumbnail(
  { id, conversationId }: { readonly id: string; readonly conversationId: string },
  url: string,
): Promise<boolean> {
  const isOfFile = (key: string) => key.endsWith(`\n${id}`);
  const before = await database.change(async (transaction) => {
    const [holder, store] = [transaction.objectStore('holder'), transaction.objectStore('texts')];
    if ((await holder.getAllKeys(pictureKeys())).some(isOfFile)) return undefined;
    const names = (await store.getAllKeys()).filter((name) => name.includes(conversationId));
    const texts = await Promise.all(names.map(async (name) => store.get(name)));
    return { names, texts, version: (await holder.get('holder'))?.version };
  });
  if (!before) return true;
  const texts = await Promise.all(before.texts.map(async (text) => (text ? unseal(text) : '')));
  const name = before.names.find((_, at) => texts[at]?.includes(id));
  if (name === undefined) return false;
  const copy = await smallCopy(url);
  if (copy === undefined) return true;
  const picture = await seal(copy);
  return database.change(async (transaction) => {
    const store = transaction.objectStore('holder');
    const holder = await store.get('holder');
    // The message may have been erased meanwhile.
    if (!holder || holder.version !== before.version) return false;
    const places = await store.getAllKeys(pictureKeys());
    if (places.some(isOfFile)) return true;
    for (const oldest of places.slice(0, 1 - most.pictures)) await store.delete(oldest);
    await store.put({ ...holder, picture }, [Date.now(), name, id].join('\n'));
    return true;
  });
}

/** As a text with one character for each byte. Undefined if it is too large. */
async function smallCopy(url: string): Promise<string | undefined> {
  const image = new Image();
  image.src = url;
  await image.decode();
  // Browsers that only write PNG need a smaller size.
  for (const side of [most.side, most.side / 2]) {
    const copy = await resizePicture(image, side, 0.7);
    if (!copy || copy.size > most.bytes) continue;
    return Array.from(new Uint8Array(await copy.arrayBuffer()), (byte) => String.fromCharCode(byte)).join('');
  }
  return undefined;
}
