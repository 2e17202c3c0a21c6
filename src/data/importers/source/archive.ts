import { createReadStream, readFileSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { whyUnreadable } from '../../../platform/text/why-unreadable.js';
import { SourceError } from './source-error.js';

/**
 * The files of an export, in a zip file or a folder. Names have '/' between folders and are in Unicode's composed form.
 * Only files in `names` can be read, so a name in an export never leads out of it. Methods throw SourceError.
 */
export interface Archive {
  readonly names: readonly string[];
  /** Undefined if there is no such file. */
  size(name: string): number | undefined;
  read(name: string): Buffer;
  stream(name: string): AsyncIterable<Buffer>;
  close(): void;
}

/** Of a file that is read at once. A day of one channel has far less. */
export const maxRead = 200_000_000;

export function tooLarge(): SourceError {
  return new SourceError(`is larger than ${maxRead / 1e6} MB`);
}

export function openFolder(path: string): Archive {
  return new FolderArchive(path, filesBelow(path, ''));
}

/** One file, and the folders beside it where Mattermost has the files of messages and the pictures of emoji. */
export function openSingle(path: string): Archive {
  const folder = dirname(path);
  const beside = ['data/', 'exported_emoji/'].filter((name) =>
    statSync(join(folder, name.slice(0, -1)), { throwIfNoEntry: false })?.isDirectory(),
  );
  return new FolderArchive(folder, [basename(path), ...beside.flatMap((name) => filesBelow(folder, name))]);
}

/** Does not follow links. */
function filesBelow(root: string, folder: string): string[] {
  const entries = reading(() => readdirSync(join(root, folder), { withFileTypes: true }), folder);
  return entries.flatMap((entry) => {
    if (entry.isDirectory()) return filesBelow(root, `${folder}${entry.name}/`);
    return entry.isFile() ? [folder + entry.name] : [];
  });
}

class FolderArchive implements Archive {
  readonly names: readonly string[];
  /** The names on the disk. */
  private readonly paths: ReadonlyMap<string, string>;

  constructor(
    private readonly root: string,
    paths: readonly string[],
  ) {
    this.paths = new Map(paths.map((path) => [path.normalize(), path]));
    this.names = [...this.paths.keys()];
  }

  size(name: string): number | undefined {
    return this.paths.has(name) ? reading(() => statSync(this.pathOf(name)).size, name) : undefined;
  }

  read(name: string): Buffer {
    if ((this.size(name) ?? 0) > maxRead) throw tooLarge();
    return reading(() => readFileSync(this.pathOf(name)), '');
  }

  async *stream(name: string): AsyncGenerator<Buffer> {
    try {
      yield* createReadStream(this.pathOf(name), { highWaterMark: 256 * 1_024 });
    } catch (cause) {
      throw unreadable(name, cause);
    }
  }

  close(): void {
    // Nothing stays open.
  }

  private pathOf(name: string): string {
    const path = this.paths.get(name);
    if (path === undefined) throw new Error(`${name} is not in the export`);
    return join(this.root, path);
  }
}

function reading<T>(read: () => T, name: string): T {
  try {
    return read();
  } catch (cause) {
    throw unreadable(name, cause);
  }
}

function unreadable(name: string, cause: unknown): SourceError {
  return new SourceError(`${name} cannot be read: ${whyUnreadable(cause)}`.trimStart(), { cause });
}
