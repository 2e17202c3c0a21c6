import { readLine, readMarkup } from './block-reader.js';
import type { MarkupNode, Mention } from './markup-node.js';
import { nodesOfWords } from './word-nodes.js';

/**
 * Parses GitHub-flavoured Markdown, with the differences of docs/user/formatting.md. Signs that are not shown are nodes
 * too, so that copied text is the same as the typed one. `mentions`: the people whom the message mentions. Other names,
 * and all names in quotes, stay plain text.
 */
export function parseMarkup(text: string, mentions: readonly Mention[] = []): readonly MarkupNode[] {
  return readMarkup(
    text,
    (words) => nodesOfWords(words, mentions),
    (words) => nodesOfWords(words, []),
  );
}

/** Parses one line, or a part of it, without looking for blocks. */
export function nodesOfLine(line: string, mentions: readonly Mention[] = []): readonly MarkupNode[] {
  return readLine(line, (words) => nodesOfWords(words, mentions));
}
