// Looks for secrets in everything that a server sees or stores, however they are encoded or compressed.
import { readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { create, toBinary, type DescMessage, type MessageInitShape } from '@bufbuild/protobuf';
import type { Transport } from '@connectrpc/connect';
import { IndexDatabase } from '../../../src/adapters/search-index/index-database.js';

/** By name. */
export type Markers = Readonly<Record<string, string | Buffer>>;

/** The ways in which a secret can be written, wherever it begins in a longer text. */
export function formsOf(secret: string | Buffer): readonly Buffer[] {
  const bytes = Buffer.from(secret);
  const base64 = [0, 1, 2].map((skipped) => {
    const groups = Math.floor((bytes.length - skipped) / 3);
    return bytes.subarray(skipped, skipped + 3 * groups).toString('base64');
  });
  const hex = [bytes.toString('hex'), bytes.toString('hex').toUpperCase()];
  const texts = [
    ...base64,
    ...base64.map((one) => one.replaceAll('+', '-').replaceAll('/', '_')),
    ...hex,
    ...hex.map((one) => one.replaceAll(/../g, '%$&')),
    ...(typeof secret === 'string' ? [encodeURIComponent(secret), secret.replaceAll(' ', '+')] : []),
  ];
  // Without its last byte, this is also a part of the big-endian form.
  const wide = typeof secret === 'string' ? [Buffer.from(secret, 'utf16le').subarray(0, -1)] : [];
  return [bytes, ...wide, ...texts.map((text) => Buffer.from(text))];
}

/** The names of the markers that the parts contain. */
export function markersIn(parts: readonly (Buffer | string)[], markers: Markers): readonly string[] {
  const all = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Object.entries(markers).flatMap(([name, secret]) =>
    formsOf(secret).some((form) => all.includes(form)) ? name : [],
  );
}

/** Adds the headers and every message of each request to `requests`, before any compression. */
export function recording(transport: Transport, requests: Buffer[]): Transport {
  const note = <I extends DescMessage>(schema: I, message: MessageInitShape<I>) =>
    requests.push(Buffer.from(toBinary(schema, create(schema, message))));
  const noteHeaders = (headers: ConstructorParameters<typeof Headers>[0]) =>
    requests.push(Buffer.from([...new Headers(headers)].join()));
  return {
    async unary(method, signal, timeout, headers, input, values) {
      noteHeaders(headers);
      note(method.input, input);
      return transport.unary(method, signal, timeout, headers, input, values);
    },
    async stream(method, signal, timeout, headers, input, values) {
      noteHeaders(headers);
      async function* noted() {
        for await (const message of input) {
          note(method.input, message);
          yield message;
        }
      }
      return transport.stream(method, signal, timeout, headers, noted(), values);
    },
  };
}

/** The path and the content of each file, at any depth. */
export async function filesIn(folder: string): Promise<Buffer[]> {
  const parts: Buffer[] = [];
  for (const path of await pathsIn(folder)) parts.push(Buffer.from(path), await readFile(path));
  return parts;
}

/** The Brotli blocks of those parts that are packs. */
export function unpacked(parts: readonly Buffer[]): Buffer[] {
  const blocks: Buffer[] = [];
  for (const part of parts) {
    try {
      for (let at = 0; at < part.length;) {
        const options = { info: true, maxOutputLength: 2 ** 24 };
        const { buffer, engine } = brotliDecompressSync(part.subarray(at), options) as unknown as {
          readonly buffer: Buffer;
          readonly engine: { readonly bytesWritten: number };
        };
        blocks.push(buffer);
        at += engine.bytesWritten;
      }
    } catch {
      // The rest isn't compressed.
    }
  }
  return blocks;
}

/** The bytes of every base64 string in a backup or an export. */
export function decodedIn(lines: Buffer): Buffer[] {
  const strings = lines.toString().matchAll(/"([A-Za-z\d+/]{16,}={0,2})"/g);
  return Array.from(strings, ([, text = '']) => Buffer.from(text, 'base64'));
}

/** The index has only fragments of words, so it has to be asked. Its server must have stopped. */
export async function markersInIndex(dataFolder: string, markers: Markers): Promise<readonly string[]> {
  const [path] = (await pathsIn(join(dataFolder, 'search'))).filter((one) => one.endsWith('.db'));
  if (path === undefined) throw new Error(`${dataFolder} has no search index`);
  const index = new IndexDatabase(path);
  try {
    const ids = index.known('');
    const conversations = index.parts(ids).map((part, i) => ({
      id: ids[i] ?? '',
      last: part?.last ?? 0,
      changes: part?.changes ?? 0,
      lastTime: Date.now(),
      readable: [1],
    }));
    const has = (term: string) =>
      index.find({ terms: [term], has: [], conversations, limit: 1, revision: 0 }, false).places.length > 0;
    return Object.entries(markers).flatMap(([name, secret]) =>
      typeof secret === 'string' && has(secret) ? name : [],
    );
  } finally {
    index.close();
  }
}

async function pathsIn(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { recursive: true, withFileTypes: true });
  return entries.flatMap((entry) => (entry.isFile() ? join(entry.parentPath, entry.name) : []));
}
