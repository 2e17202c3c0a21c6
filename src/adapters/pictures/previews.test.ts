import { readdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import sharp from 'sharp';
import { expect, it, onTestFinished, vi } from 'vitest';
import { heic, heicWithGainMap } from '../../../test/testkit/data/iso-files.js';
import { picture, readerOf } from '../../../test/testkit/data/media.js';
import { temporaryFolder } from '../../../test/testkit/temporary-folder.js';
import { Decoder } from './decoder.js';
import { FilePictures, type FilePicturesOptions } from './file-pictures.js';

async function start(options: Partial<FilePicturesOptions> = {}) {
  const folder = await temporaryFolder();
  const warn = vi.fn();
  const { PATH: path } = process.env;
  const decoder = new Decoder({ path });
  const pictures = await FilePictures.open({ folder, path, decoder, logger: { warn }, ...options });
  onTestFinished(() => pictures.close());
  const preview = async (content: Buffer, type: string, pixels: 320 | 1_280, fileId = 'file') => {
    const file = { fileId, type, size: content.length };
    const made = await pictures.preview(file, readerOf(content), pixels);
    return { ...made, ...(await sharp(made.bytes).metadata()) };
  };
  return { folder, warn, decoder, pictures, preview };
}

const missing = { reason: 'PREVIEW_NOT_FOUND' };

it('makes small pictures, upright and without private details', async () => {
  const { folder, pictures, preview } = await start();
  for (const format of ['jpeg', 'png', 'webp', 'avif'] as const) {
    const content = await picture({ orientation: 6, scale: 10 }).toFormat(format).toBuffer();
    const small = await preview(content, `image/${format}`, 320, format);
    expect(small).toMatchObject({ type: 'image/webp', width: 160, height: 320 });
    expect([small.exif, small.xmp, small.orientation]).toEqual([undefined, undefined, undefined]);
    // Nothing is made larger.
    expect(await preview(content, `image/${format}`, 1_280, format)).toMatchObject({
      width: 320,
      height: 640,
    });
    // What was red on the left is red at the top.
    const [red = 0, , blue = 0] = await sharp(small.bytes).raw().toBuffer();
    expect(red).toBeGreaterThan(blue + 100);
  }
  expect((await readdir(folder)).length).toBe(8);
  // Remembered, so nothing is read.
  const never = () => {
    throw new Error('this was read again');
  };
  await pictures.preview({ fileId: 'jpeg', type: 'image/jpeg', size: 9 }, never, 320);
});

it('refuses pictures that are damaged, too large, or not what they say', async () => {
  const { preview, decoder } = await start();
  const jpeg = await picture({ scale: 10 }).jpeg().toBuffer();
  await expect(preview(jpeg.subarray(0, jpeg.length / 2), 'image/jpeg', 320, 'a')).rejects.toMatchObject(
    missing,
  );
  const png = await picture().png().toBuffer();
  // The header says 500 megapixels.
  png.writeUInt32BE(25_000, 16);
  png.writeUInt32BE(20_000, 20);
  png.writeUInt32BE(crc32(png.subarray(12, 29)), 29);
  await expect(preview(png, 'image/png', 320, 'b')).rejects.toMatchObject(missing);
  const svg = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>');
  await expect(preview(svg, 'image/png', 320, 'c')).rejects.toMatchObject(missing);
  // The same process goes on.
  expect(decoder.pid).toBeDefined();
  expect(await preview(jpeg, 'image/jpeg', 320, 'd')).toMatchObject({ width: 320 });
});

it('goes on with another process when one has died or hangs', async () => {
  const { preview, decoder } = await start();
  const jpeg = await picture({ scale: 10 }).jpeg().toBuffer();
  await preview(jpeg, 'image/jpeg', 320, 'first');
  const { pid = 0 } = decoder;
  process.kill(pid, 'SIGSTOP');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const hanging = decoder.run({ kind: 'type', start: jpeg });
  const refused = expect(hanging).rejects.toThrow('took too long');
  vi.advanceTimersByTime(60_000);
  vi.useRealTimers();
  await refused;
  expect(await preview(jpeg, 'image/jpeg', 320, 'second')).toMatchObject({ width: 320 });
  expect(decoder.pid).not.toBe(pid);
});

it('shows photos in HEIC where there is a program that reads them', async () => {
  const { pictures, preview } = await start();
  const file = { size: heic.length, keepDetails: false };
  expect(await pictures.examine(file, readerOf(heic))).toEqual({
    type: 'image/heic',
    width: 64,
    height: 32,
    preview: true,
  });
  const small = await preview(heic, 'image/heic', 320);
  expect(small).toMatchObject({ width: 64, height: 32 });
  const [red = 0, , blue = 0] = await sharp(small.bytes).raw().toBuffer();
  expect(red).toBeGreaterThan(blue + 100);
});

it('shows photos of iOS 18, which the libheif of Debian 12 refuses as they are', async () => {
  const { preview } = await start();
  const small = await preview(heicWithGainMap(), 'image/heic', 320);
  expect(small).toMatchObject({ width: 64 });
  const [red = 0, , blue = 0] = await sharp(small.bytes).raw().toBuffer();
  expect(red).toBeGreaterThan(blue + 100);
});

it('says once why the program for HEIC fails, because it may lack its decoder', async () => {
  const heif = join(await temporaryFolder(), 'heif-dec');
  await writeFile(heif, '#!/bin/sh\necho No decoder >&2\nexit 1\n', { mode: 0o755 });
  const { preview, warn } = await start({ findHeif: async () => Promise.resolve(heif) });
  for (const id of ['a', 'b'])
    await expect(preview(heic, 'image/heic', 320, id)).rejects.toMatchObject(missing);
  expect(warn.mock.calls).toMatchObject([
    [
      { err: { message: expect.stringContaining('No decoder') as unknown } },
      expect.stringContaining('libde265'),
    ],
  ]);
});

it('says once what to install for HEIC', async () => {
  const machine: { heif?: string } = {};
  const { pictures, preview, warn } = await start({ findHeif: async () => Promise.resolve(machine.heif) });
  const examine = async () => pictures.examine({ size: heic.length, keepDetails: false }, readerOf(heic));
  for (let i = 0; i < 2; i += 1) expect(await examine()).toMatchObject({ preview: false });
  await expect(preview(heic, 'image/heic', 320)).rejects.toMatchObject(missing);
  expect(warn).toHaveBeenCalledOnce();
  machine.heif = '/usr/bin/heif-dec';
  expect(await examine()).toMatchObject({ preview: true });
});

it('shows the photo, not the map of its depth that an old converter writes beside it', async () => {
  const folder = await temporaryFolder();
  for (const [name, width] of [
    ['whole.jpg', 200],
    ['whole-depth.jpg', 100],
  ] as const)
    await sharp({ create: { width, height: 100, channels: 3, background: 'red' } }).toFile(
      join(folder, name),
    );
  const heif = join(folder, 'heif-convert');
  await writeFile(heif, `#!/bin/sh\ncp '${folder}'/*.jpg "$(dirname "$4")"\n`, { mode: 0o755 });
  const { preview } = await start({ findHeif: async () => Promise.resolve(heif) });
  expect(await preview(heic, 'image/heic', 320)).toMatchObject({ width: 200 });
});
