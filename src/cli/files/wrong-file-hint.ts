import { open, stat } from 'node:fs/promises';

export const compressed = 'is compressed. Unpack it first.';

const isBackup = 'is a backup. Use "holdfast restore" instead.';

/** The start of a file that tells its kind. */
export const hintBytes = 200;

const signs = [
  // gzip, bzip2, xz, zstd, 7z
  [/^(?:\x1f\x8b|BZh\d|\xfd7zXZ|\x28\xb5\x2f\xfd|7z\xbc\xaf)/, compressed],
  [/^\{[^\n]*"format":"holdfast-backup"/, isBackup],
  [/^\{[^\n]*"format":"holdfast-export"/, 'is an export. Use "holdfast import" instead.'],
] as const;

/** For a file that a command can't read: what it is instead, and what to do. The words follow the file's name. */
export async function wrongFileHint(path: string): Promise<string | undefined> {
  return startOf(path).then(hintFor, () => undefined);
}

/** The same for the first bytes of a stream. `expected`: a kind that needs no hint. */
export function hintFor(start: Buffer, expected?: 'backup'): string | undefined {
  const text = start.toString('latin1', 0, hintBytes);
  const hint = signs.find(([sign]) => sign.test(text))?.[1];
  return expected === 'backup' && hint === isBackup ? undefined : hint;
}

async function startOf(path: string): Promise<Buffer> {
  // Opening a pipe would wait for a writer.
  if (!(await stat(path)).isFile()) return Buffer.alloc(0);
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(hintBytes), 0, hintBytes, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
