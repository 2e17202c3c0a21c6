import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { copy } from './sites.js';

/** Outlives a compilation. An outdated recording can hide a catch, but can't invent one: each is replayed both ways. */
export const cacheFolder = join(copy, '..', 'recordings');

function pathOf(key: string): string {
  return join(cacheFolder, `${createHash('sha256').update(key).digest('hex')}.json`);
}

export function readCached(key: string): unknown {
  return existsSync(pathOf(key)) ? JSON.parse(readFileSync(pathOf(key), 'utf8')) : undefined;
}

export function writeCached(key: string, value: unknown): void {
  mkdirSync(cacheFolder, { recursive: true });
  writeFileSync(pathOf(key), JSON.stringify(value));
}
