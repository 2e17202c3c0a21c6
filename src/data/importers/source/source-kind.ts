import { encodingOf } from '../../../platform/text/decode-text.js';
import { open, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';

/** 'table': of people. 'lines': Mattermost's bulk export without a zip file around it. */
export type SourceKind = 'folder' | 'zip' | 'lines' | 'table';

const looked = 4_096;
const mattermostLine =
  /^\s*\{.*?"type"\s*:\s*"(?:version|team|channel|user|bot|post|direct_channel|direct_post|emoji|role|scheme)"/s;
const exportFile = /^(?:(?:users|org_users|channels|groups|dms|mpims)\.json|import\.jsonl)$/;

/** What another program has written here. Undefined for everything else, such as Holdfast's own export. */
export async function sourceKindOf(path: string): Promise<SourceKind | undefined> {
  const found = await stat(path).catch(() => undefined);
  if (found?.isDirectory()) return (await hasExport(path, 1)) ? 'folder' : undefined;
  const start = found?.isFile() ? await startOf(path).catch(() => undefined) : undefined;
  if (!start) return undefined;
  // Most are zip files. The reader of tables says how to save them instead.
  if (/\.(?:xls[xm]?|ods|numbers)$/i.test(path)) return 'table';
  if (start.subarray(0, 4).equals(Buffer.from('PK\x03\x04', 'latin1'))) return 'zip';
  // Without null characters, so that UTF-16 without a byte order mark reaches the reader that explains the problem.
  const text = new TextDecoder(encodingOf(start)).decode(start).replaceAll('\0', '').trimStart();
  // Also if something else is above its first line, so that the error names that line.
  const first = text.split('\n').find((line) => line.trimStart().startsWith('{'));
  if (mattermostLine.test(first ?? '')) return 'lines';
  return /\.[ct]sv$/i.test(path) && !text.startsWith('{') ? 'table' : undefined;
}

async function hasExport(folder: string, depth: number): Promise<boolean> {
  const entries = await readdir(folder, { withFileTypes: true }).catch(() => []);
  if (entries.some(({ name }) => exportFile.test(name))) return true;
  // Unpacking often makes a folder around the files.
  const inner = entries.filter((entry) => entry.isDirectory() && entry.name !== '__MACOSX');
  return depth > 0 && inner.length === 1 && hasExport(join(folder, inner[0]?.name ?? ''), depth - 1);
}

async function startOf(path: string): Promise<Buffer> {
  const file = await open(path);
  try {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(looked), 0, looked, 0);
    return buffer.subarray(0, bytesRead);
  } finally {
    await file.close();
  }
}
