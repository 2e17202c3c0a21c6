import { canvasBlob } from './canvas-blob.js';

/**
 * Draws a picture again at most `side` pixels wide and high, with its transparency and without its private details.
 * `quality`: from 0 to 1. Undefined if the browser can't read it. Throws `CanvasRefused`.
 */
export async function resizePicture(
  source: Blob | HTMLImageElement,
  side: number,
  quality: number,
  type = 'image/webp',
): Promise<Blob | undefined> {
  // Of a drawing, WebKit makes a bitmap at the size at which the page has last shown it.
  const image = source instanceof Blob ? await createImageBitmap(source).catch(() => undefined) : source;
  if (!image) return undefined;
  const scale = Math.min(1, side / Math.max(image.width, image.height));
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(image.width * scale));
  canvas.height = Math.max(1, Math.round(image.height * scale));
  const context = canvas.getContext('2d');
  if (context) {
    context.imageSmoothingQuality = 'high';
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
  }
  if (image instanceof ImageBitmap) image.close();
  if (!context) return undefined;
  // Browsers that can't write WebP make a PNG.
  return canvasBlob(canvas, type, quality);
}
