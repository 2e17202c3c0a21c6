import { canvasBlob } from '../pictures/canvas-blob.js';
import { croppedPixels, turnedSize, type Crop, type Size } from './crop.js';
import { splitName } from '../file-types/file-name.js';

/** Browsers give the size of a photo, and draw it, the way up that its camera has noted. */
export function sizeOf({ naturalWidth: width, naturalHeight: height }: HTMLImageElement): Size {
  return { width, height };
}

/** Fills the canvas with the kept part, at most `side` pixels wide and high. False if the browser can't. */
export function drawCrop(
  canvas: HTMLCanvasElement,
  image: HTMLImageElement,
  crop: Crop,
  side = Infinity,
): boolean {
  const size = sizeOf(image);
  const kept = croppedPixels(size, crop);
  const whole = turnedSize(size, crop.turns);
  const scale = Math.min(1, side / Math.max(kept.width, kept.height));
  canvas.width = Math.max(1, Math.round(kept.width * scale));
  canvas.height = Math.max(1, Math.round(kept.height * scale));
  const context = canvas.getContext('2d');
  if (!context) return false;
  context.imageSmoothingQuality = 'high';
  context.scale(scale, scale);
  context.translate(whole.width / 2 - kept.x, whole.height / 2 - kept.y);
  context.rotate((crop.turns * Math.PI) / 2);
  context.drawImage(image, -size.width / 2, -size.height / 2);
  return true;
}

/**
 * The kept part with all its pixels, as a file in place of `original`. Undefined if it is too large for the browser.
 * Throws `CanvasRefused`.
 */
export async function croppedPicture(
  image: HTMLImageElement,
  crop: Crop,
  original: Pick<File, 'name' | 'type'>,
): Promise<File | undefined> {
  const canvas = document.createElement('canvas');
  if (!drawCrop(canvas, image, crop)) return undefined;
  // Only photos become JPEG, which has no transparency. Browsers that can't write WebP make a PNG.
  const isPhoto = /jpeg|hei[cf]/.test(original.type);
  const wanted = isPhoto ? 'image/jpeg' : /webp|avif/.test(original.type) ? 'image/webp' : 'image/png';
  // Safari has little memory for canvases, and frees it late.
  const made = await canvasBlob(canvas, wanted, 0.92).finally(() => (canvas.width = 0));
  if (!made) return undefined;
  const { type } = made;
  const ending = type.replace('image/', '').replace('jpeg', 'jpg');
  const name = type === original.type ? original.name : `${splitName(original.name)[0]}.${ending}`;
  return new File([made], name, { type });
}
