import { closeSync, openSync, readFileSync, writeSync } from 'node:fs';

/** Flips one bit at `offset` from each occurrence of `text`, in place, so that a running database sees it. */
export function flipInFile(path: string, text: string, offset = 0): void {
  const bytes = readFileSync(path);
  if (!bytes.includes(text)) throw new Error(`${path} does not contain "${text}"`);
  const file = openSync(path, 'r+');
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text, at + 1))
    writeSync(file, Buffer.of(bytes.readUInt8(at + offset) ^ 8), 0, 1, at + offset);
  closeSync(file);
}
