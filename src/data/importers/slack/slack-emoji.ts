import type { Archive } from '../source/archive.js';
import { isFields, type Fields } from '../source/json-values.js';
import type { SourceEmoji, SourceSink } from '../source/source.js';

/** Slack's export has no emoji. `slackdump emoji` writes `emojis/NAME.png`, and `index.json` with the aliases. */
export function readSlackEmoji(archive: Archive, root: string, sink: SourceSink): readonly SourceEmoji[] {
  const paths = new Map<string, string>();
  for (const path of archive.names.filter((one) => one.startsWith(root))) {
    const name = /^emojis\/([^/.][^/]*)\.(?:png|gif|jpe?g|webp)$/.exec(path.slice(root.length))?.[1];
    if (name !== undefined) paths.set(name, path);
  }
  if (paths.size === 0) return [];
  for (const path of [...paths.values(), `${root}index.json`]) sink.use(path);
  for (const [name, entry] of Object.entries(readIndex(archive, `${root}index.json`, sink))) {
    if (paths.has(name)) continue;
    const original = isFields(entry) ? entry.alias_for : entry;
    const path = typeof original === 'string' ? paths.get(original.replace(/^alias:/, '')) : undefined;
    if (path === undefined) sink.omit('emoji_missing', name);
    else paths.set(name, path);
  }
  return Array.from(paths, ([name, path]) => ({ name, path }));
}

function readIndex(archive: Archive, path: string, sink: SourceSink): Fields {
  if (archive.size(path) === undefined) return {};
  try {
    const index: unknown = JSON.parse(archive.read(path).toString());
    if (isFields(index)) return index;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
  }
  sink.omit('unreadable', path);
  return {};
}
