import { Code } from '@connectrpc/connect';
import { ClientError } from '../../../../src/client/client-error.js';
import type { EncryptionHost, ExaminedFile } from '../../../../src/client/encryption/device-store.js';
import { CanvasRefused } from '../../files/pictures/canvas-blob.js';
import { resizePicture } from '../../files/pictures/resize-picture.js';
import { t } from '../../i18n/translate.js';
import { hasImageDetails, typeOf, withoutMovieDetails } from './file-content.js';

type Bytes = Uint8Array<ArrayBuffer>;
type Size = Pick<ExaminedFile, 'width' | 'height'>;

const noSize = { width: 0, height: 0 };
/** Milliseconds. Some browsers load no video while the tab is hidden. */
const videoTimeout = 3_000;

/** Does on the device what servers do for other files. Throws PICTURE_UNREADABLE if private details would remain. */
export const examineFile: EncryptionHost['examine'] = async ({ bytes: original, keepDetails }) => {
  const type = typeOf(original);
  const bytes = keepDetails ? (original as Bytes) : await withoutDetails(original as Bytes, type);
  if (!bytes) throw new ClientError(Code.InvalidArgument, 'PICTURE_UNREADABLE', t('encrypted.detailsRemain'));
  if (type.startsWith('image/')) return { bytes, type, ...(await examineImage(new Blob([bytes]))) };
  return {
    bytes,
    type,
    ...(type.startsWith('video/') ? await videoSize(new Blob([bytes], { type })) : noSize),
  };
};

async function withoutDetails(bytes: Bytes, type: string): Promise<Bytes | undefined> {
  if (/^(video|audio)\//.test(type)) return withoutMovieDetails(bytes);
  if (!type.startsWith('image/') || !hasImageDetails(bytes, type)) return bytes;
  // A canvas has only the pixels, which are already turned upright.
  const drawn = await resizePicture(new Blob([bytes]), Infinity, 0.92, type).catch(ignoreRefusal);
  return drawn?.type === type ? new Uint8Array(await drawn.arrayBuffer()) : undefined;
}

async function examineImage(content: Blob): Promise<Size & Pick<ExaminedFile, 'previews'>> {
  const image = await createImageBitmap(content).catch(() => undefined);
  if (!image) return noSize;
  const { width, height } = image;
  image.close();
  const preview = async (source: Blob | undefined, side: number) =>
    source && resizePicture(source, side, 0.8).catch(ignoreRefusal);
  const large = await preview(content, 1_280);
  const small = await preview(large, 320);
  if (!large || !small) return { width, height };
  const bytesOf = async (blob: Blob) => new Uint8Array(await blob.arrayBuffer());
  return { width, height, previews: { small: await bytesOf(small), large: await bytesOf(large) } };
}

async function videoSize(content: Blob): Promise<Size> {
  const video = Object.assign(document.createElement('video'), { preload: 'metadata' });
  await new Promise((resolve) => {
    for (const type of ['loadedmetadata', 'error']) video.addEventListener(type, resolve);
    setTimeout(resolve, videoTimeout);
    video.src = URL.createObjectURL(content);
  });
  const { videoWidth: width, videoHeight: height, src } = video;
  video.removeAttribute('src');
  video.load();
  URL.revokeObjectURL(src);
  return { width, height };
}

function ignoreRefusal(error: unknown): undefined {
  if (!(error instanceof CanvasRefused)) throw error;
}
