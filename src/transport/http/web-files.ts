import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { extname, join, relative, sep } from 'node:path';
import { packagePath } from '../../platform/package-path.js';

/** The folder into which `npm run setup` builds the page. */
const builtFolder = packagePath('dist-web/');
const encodings = [
  ['br', '.br'],
  ['gzip', '.gz'],
] as const;
const types: Partial<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.css': 'text/css; charset=utf-8',
  '.json': 'application/json',
  '.map': 'application/json',
  '.webmanifest': 'application/manifest+json',
  '.txt': 'text/plain; charset=utf-8',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.ico': 'image/x-icon',
  '.wasm': 'application/wasm',
  '.woff2': 'font/woff2',
};

export function contentType(path: string): string {
  return types[extname(path)] ?? 'application/octet-stream';
}

/** One file of the page. */
export type WebFile = {
  readonly type: string;
  readonly bytes: Buffer;
  /** Compressed forms by content coding, smallest first. */
  readonly compressed: ReadonlyMap<string, Buffer>;
  /** Hash of the content. It is computed on first use, because hashing every file would delay the server's start. */
  readonly hash: string;
  /** Whether its name changes with its content. */
  readonly fingerprinted: boolean;
};

/**
 * The files of the built page, in memory. They are loaded once, so that all files stay from the same build while a new
 * one is being built, and requests need no disk access.
 */
export class WebFiles {
  private constructor(private readonly files: ReadonlyMap<string, WebFile>) {}

  /** Has no files if the page was not built. Throws errors of the file system. */
  static async load(folder = builtFolder): Promise<WebFiles> {
    const paths = await filesUnder(folder);
    const files = new Map<string, WebFile>();
    for (const path of paths) {
      const name = `/${relative(folder, path).replaceAll(sep, '/')}`;
      // Files that begin with a dot belong to the build.
      const own = name.includes('/.') || encodings.some(([, ending]) => name.endsWith(ending));
      if (!own) files.set(name, load(path, paths));
    }
    return new WebFiles(files);
  }

  /** `path`: as in a URL. */
  get(path: string): WebFile | undefined {
    return this.files.get(path === '/' ? '/index.html' : path);
  }
}

async function filesUnder(folder: string): Promise<Set<string>> {
  try {
    const entries = await readdir(folder, { recursive: true, withFileTypes: true });
    return new Set(
      entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name)),
    );
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return new Set();
    throw error;
  }
}

/** Reads at once: for some 200 small files, promises take four times the processor time. */
function load(path: string, all: ReadonlySet<string>): WebFile {
  const bytes = readFileSync(path);
  const compressed = new Map<string, Buffer>();
  for (const [name, ending] of encodings) {
    if (all.has(path + ending)) compressed.set(name, readFileSync(path + ending));
  }
  let hash: string | undefined;
  return {
    type: contentType(path),
    bytes,
    compressed,
    get hash() {
      return (hash ??= createHash('sha256').update(bytes).digest('base64url').slice(0, 16));
    },
    // Vite adds a hash to the names of all files in this folder, and only there.
    fingerprinted: path.includes(`${sep}assets${sep}`),
  };
}
