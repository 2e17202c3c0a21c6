import { SourceError } from '../source/source-error.js';

type Named = { readonly folder: string; readonly channel: { readonly key: string } };

/** The folder is `FC:ID:TITLE`. Unpacking can replace the colons. */
export function isFileComments(folder: string): boolean {
  return /^FC.F[A-Z0-9]+/.test(folder);
}

/** The channels by the names that their folders can have. Throws SourceError. */
export function channelsByFolder<T extends Named>(listed: readonly T[]): ReadonlyMap<string, T> {
  const byFolder = new Map<string, T>();
  for (const one of listed) {
    // Their messages could not be told apart, and those of a private channel might become public.
    if ((byFolder.get(one.folder) ?? one).channel.key !== one.channel.key)
      throw new SourceError(`two channels are named ${one.folder}`);
    byFolder.set(one.folder, one).set(one.channel.key, one);
  }
  return byFolder;
}
