import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A place in the source that adds checks to a commit. `name`: such as `chat/keywords/keyword-store#1`, the file's first. */
export type Site = { readonly name: string; readonly file: string; readonly line: number };

/** The copy of the program that this module was compiled with. */
export const copy = fileURLToPath(new URL('../..', import.meta.url));

/** A read of one range has no check to remove. */
const transactionCall = /\b(?:tx|into)(?=\.(?:check|readRow|replace|read(?!\(\[[\w.]+\.range\(\w*\)\]\)))\()/;
const writerCheck = /\[\{ key: kind\.headKey, [^}]*\}\]/;
const sitePattern = new RegExp(`${transactionCall.source}|${writerCheck.source}`, 'g');
export const storeDecision = 'checks.every((check) => holds(overlay, check))';

export function findSites(root: string): Site[] {
  return readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .sort()
    .flatMap((file) => {
      const text = readFileSync(join(root, 'src', file), 'utf8');
      return [...text.matchAll(sitePattern)].map(({ index }, i) => ({
        name: `${file.slice(0, -3)}#${i + 1}`,
        file,
        line: text.slice(0, index).split('\n').length,
      }));
    });
}

/** Each site draws its own lot, so a new site displaces at most one of the sample. */
export function sampleOf(sites: readonly Site[], seed: number, size: number): Site[] {
  const lot = ({ name }: Site): number =>
    createHash('sha256').update(`${seed} ${name}`).digest().readUIntBE(0, 6);
  const drawn = sites.toSorted((a, b) => lot(a) - lot(b)).slice(0, size);
  return sites.filter((site) => drawn.includes(site));
}

/** Routes the copy's checks through the probe. Idempotent. Throws if the copy doesn't have the source's sites. */
export function instrument(sites: readonly Site[]): void {
  for (const file of new Set(sites.map((site) => site.file))) {
    const names = sites.filter((site) => site.file === file).map(({ name }) => name);
    edit(file, (text) => {
      if (text.match(sitePattern)?.length !== names.length)
        throw new Error(`${file} compiles to other sites`);
      return text.replace(
        sitePattern,
        (found) => `probe.${writerCheck.test(found) ? 'keep' : 'watch'}('${names.shift()}', ${found})`,
      );
    });
  }
  edit('storage/lmdb/batch.ts', (text) => {
    if (!text.includes(storeDecision)) throw new Error(`batch.ts no longer has: ${storeDecision}`);
    return text.replace(storeDecision, 'probe.decide(checks, (check) => holds(overlay, check))');
  });
}

function edit(file: string, change: (text: string) => string): void {
  const path = join(copy, 'src', file.replace(/ts$/, 'js'));
  const header = `import { probe } from '${new URL('probe.js', import.meta.url).href}';`;
  const text = readFileSync(path, 'utf8');
  if (!text.startsWith(header)) writeFileSync(path, header + change(text));
}
