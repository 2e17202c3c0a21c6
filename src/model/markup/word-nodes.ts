import { aliasesOfAll, bareName, named } from './mentions.js';
import type { Mention, MarkupNode } from './markup-node.js';

/** Excludes texts such as #42, which usually refer to something else. */
const groupNamed =
  /(?<![\w.@＠#＃&/-])[#＃](?=[\d._-]*[A-Za-z])[A-Za-z0-9._-]{0,31}[A-Za-z0-9_](?![A-Za-z0-9_])/g;

/**
 * Finds names in plain words. `mentions`: the people whom the message mentions. Other names stay plain text.
 */
export function nodesOfWords(words: string, mentions: readonly Mention[]): readonly MarkupNode[] {
  const nodes: MarkupNode[] = [];
  const add = (node: MarkupNode & { readonly text: string }) => {
    if (node.text !== '') nodes.push(node);
  };
  let from = 0;
  for (const { at, node } of namesIn(words, mentions)) {
    add({ kind: 'text', text: words.slice(from, at) });
    add(node);
    from = at + node.text.length;
  }
  add({ kind: 'text', text: words.slice(from) });
  return nodes;
}

type Name = { readonly at: number; readonly node: MarkupNode & { readonly text: string } };

function namesIn(words: string, mentions: readonly Mention[]): readonly Name[] {
  const names: Name[] = [];
  if (mentions.length > 0) {
    for (const { 0: whole, 1: name = '', index: at } of words.matchAll(named)) {
      const [written, mention] = mentionOf(name, mentions);
      if (mention)
        names.push({ at, node: { kind: 'mention', text: `${whole.charAt(0)}${written}`, mention } });
    }
  }
  if (!/[#＃]/.test(words)) return names;
  for (const { 0: name, index: at } of words.matchAll(groupNamed)) {
    names.push({ at, node: { kind: 'group', text: name } });
  }
  return names.sort((one, other) => one.at - other.at);
}

/** Finds the mention for a name. A full stop or a dash at its end may belong to the sentence instead. */
function mentionOf(name: string, mentions: readonly Mention[]): readonly [string, Mention | undefined] {
  const find = (wanted: string) =>
    mentions.find(
      ({ username, everyone }) => (everyone ? 'all' : username.toLowerCase()) === wanted.toLowerCase(),
    ) ?? mentions.find(({ everyone }) => everyone && aliasesOfAll.includes(wanted.toLowerCase()));
  const bare = bareName(name);
  const found = find(name);
  return found ? [name, found] : [bare, find(bare)];
}
