import { link, lstat, open, rename, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { systemRandom } from '../client/async/random.js';
import { unusableFile } from './unusable-file.js';

/**
 * Writes what others have sent to a new file, which has its name only once it is complete. Without `replace`, a file that
 * exists stays as it is. Throws ClientError FILE_UNUSABLE, and errors of `content`.
 */
export async function saveFile(
  path: string,
  content: AsyncIterable<Uint8Array>,
  { size, replace = false }: { readonly size: number; readonly replace?: boolean },
): Promise<void> {
  if (!replace) await requireFree(path);
  // Beside the file, so that it can be renamed. Short, because the name may be as long as names can be.
  const part = join(dirname(path), `.holdfast-${systemRandom.id()}.part`);
  const failed = (cause: unknown) => unusableFile(path, cause);
  const file = await open(part, 'wx').catch((cause: unknown) => {
    const isMissing = (cause as NodeJS.ErrnoException).code === 'ENOENT';
    throw isMissing ? unusableFile(dirname(path), 'there is no such folder') : failed(cause);
  });
  try {
    let written = 0;
    try {
      for await (const chunk of content) {
        await file.writeFile(chunk).catch((cause: unknown) => {
          throw failed(cause);
        });
        written += chunk.length;
      }
    } finally {
      await file.close();
    }
    if (written !== size) throw unusableFile(path, `only ${written} of ${size} bytes arrived; try again`);
    await (replace ? rename(part, path) : moveToFree(part, path)).catch((cause: unknown) => {
      throw failed(cause);
    });
  } finally {
    await rm(part, { force: true });
  }
}

/** Throws ClientError FILE_UNUSABLE if something has this name. */
export async function requireFree(path: string): Promise<void> {
  if (await exists(path)) throw taken(path);
}

/** Unlike `rename`, a new link never takes the place of a file. */
async function moveToFree(part: string, path: string): Promise<void> {
  try {
    await link(part, path);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'EEXIST') throw taken(path);
    // Some disks have no links.
    if (code !== 'EPERM' && code !== 'ENOTSUP' && code !== 'EOPNOTSUPP') throw cause;
    await requireFree(path);
    await rename(part, path);
  }
}

async function exists(path: string): Promise<boolean> {
  return lstat(path).then(
    () => true,
    () => false,
  );
}

function taken(path: string) {
  return unusableFile(path, 'this file already exists');
}
