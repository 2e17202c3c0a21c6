/** A person whom a message mentions. With `everyone`, it mentions all members, and the other fields are empty. */
export type Mention = { readonly accountId: string; readonly username: string; readonly everyone: boolean };

/**
 * A node of a formatted text. All nodes together are exactly the typed text. Show `text` only as plain
 * text, never as HTML.
 */
export type MarkupNode =
  | { readonly kind: 'text'; readonly text: string }
  /** A formatting character that is not shown. `path`: on both signs of a link to a relative path, which cannot be opened. */
  | { readonly kind: 'mark'; readonly text: string; readonly path?: string }
  | { readonly kind: 'mention'; readonly text: string; readonly mention: Mention }
  /** A word with a '#' that may be the name of a group. */
  | { readonly kind: 'group'; readonly text: string }
  /** The number of a list item, such as `1.`. Items that are all typed with the same number are `shown` counted. */
  | { readonly kind: 'number'; readonly text: string; readonly shown: string }
  /** A character reference, such as `&amp;`. Show its `value`. */
  | { readonly kind: 'entity'; readonly text: string; readonly value: string }
  /** The box of a list item: `[ ]` or `[x]`. `at`: its offset in the text. */
  | { readonly kind: 'task'; readonly text: string; readonly checked: boolean; readonly at: number }
  /** A link to a web page or an e-mail address. `text`: as typed. */
  | { readonly kind: 'link'; readonly text: string; readonly href: string }
  | ContainerNode;

/** A node that contains other nodes. */
export type ContainerNode =
  | { readonly kind: 'bold' | 'italic' | 'strike' | 'code' | 'quote'; readonly parts: readonly MarkupNode[] }
  | { readonly kind: 'heading'; readonly level: HeadingLevel; readonly parts: readonly MarkupNode[] }
  /** A horizontal line. Its parts are marks. */
  | { readonly kind: 'rule'; readonly parts: readonly MarkupNode[] }
  | LabelledLink
  /** A block of code. `language` may be empty. Its fences and indentation are marks. */
  | { readonly kind: 'block'; readonly language: string; readonly parts: readonly MarkupNode[] }
  | { readonly kind: 'list'; readonly parts: readonly Item[] }
  | { readonly kind: 'table'; readonly parts: readonly TableRow[] };

export type HeadingLevel = 1 | 2 | 3 | 4 | 5 | 6;

/** `[label](address "title")`. It contains no other link. A picture is a link to it, and its label may be empty. */
export type LabelledLink = {
  readonly kind: 'labelled';
  /** Begins with `http:`, `https:` or `mailto:`. */
  readonly href: string;
  readonly title: string;
  readonly isImage: boolean;
  /** The label reads as an address, and the link leads elsewhere. */
  readonly misleading: boolean;
  readonly parts: readonly MarkupNode[];
};

/** A list item, which can contain further lists. `level`: depth from 0. An item without a number begins with a mark. */
export type Item = {
  readonly kind: 'item';
  readonly level: number;
  readonly isNumbered: boolean;
  readonly parts: readonly MarkupNode[];
};

export type TableRow = { readonly kind: 'row'; readonly isHead: boolean; readonly parts: readonly Cell[] };
export type Side = 'left' | 'center' | 'right';
export type Cell = { readonly kind: 'cell'; readonly side: Side; readonly parts: readonly MarkupNode[] };

export type AnyNode = MarkupNode | Item | TableRow | Cell;

export function childrenOf(node: AnyNode): readonly AnyNode[] {
  return 'parts' in node ? node.parts : [];
}

/** The original text of nodes. */
export function sourceOf(nodes: readonly AnyNode[]): string {
  let text = '';
  for (const node of nodes) text += 'text' in node ? node.text : sourceOf(node.parts);
  return text;
}

/** The text of nodes without their marks, such as the code of a block or the label of a link. */
export function shownText(nodes: readonly AnyNode[]): string {
  let text = '';
  for (const node of nodes) {
    if ('parts' in node) text += shownText(node.parts);
    else if (node.kind === 'entity') text += node.value;
    else if (node.kind === 'number') text += node.shown;
    else if (node.kind !== 'mark') text += node.text;
  }
  return text;
}

/** Whether a node takes lines of its own. The line breaks next to it are marks. */
export function standsAlone(node: AnyNode | undefined): boolean {
  return node !== undefined && ['block', 'quote', 'list', 'table', 'heading', 'rule'].includes(node.kind);
}

/** Ticks or clears the box of the `task` node at this offset. Changes nothing if no box is there. */
export function withTask(text: string, at: number, checked: boolean): string {
  if (at < 0 || !/^\[[ xX]\]$/.test(text.slice(at, at + 3))) return text;
  return `${text.slice(0, at)}[${checked ? 'x' : ' '}]${text.slice(at + 3)}`;
}

export type Span = { readonly from: number; readonly to: number };
export type LocatedNode = Span & { readonly node: AnyNode };

/** The nodes of all depths with their offsets, each before its children. `start`: the offset of the first one. */
export function locatedNodes(nodes: readonly AnyNode[], start = 0): readonly LocatedNode[] {
  const all: LocatedNode[] = [];
  let at = start;
  const visit = (node: AnyNode): void => {
    const located = { node, from: at, to: at };
    all.push(located);
    if ('text' in node) at += node.text.length;
    else for (const part of node.parts) visit(part);
    located.to = at;
  };
  for (const node of nodes) visit(node);
  return all;
}

/** The signs around formatted words, code or a cell. Those of a block without fences are empty or spaces. */
export function signsOf(node: AnyNode): readonly [opening: string, closing: string] {
  const parts = childrenOf(node);
  return [sourceOf(parts.slice(0, 1)), sourceOf(parts.slice(-1))];
}
