import { Parser } from 'htmlparser2';

export type HtmlElement = {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string | undefined>>;
  readonly children: HtmlNode[];
};
export type HtmlNode = HtmlElement | string;

const maxDepth = 100;
const unseen =
  /^(?:head|title|style|script|template|noscript|svg|button|select|textarea|iframe|xml|clipboard-copy)$/;

/**
 * The visible elements as plain data. The browser never sees the HTML, so nothing in it can run or load. Undefined if it is
 * nested too deeply.
 */
export function parseHtml(html: string): HtmlElement | undefined {
  const open: HtmlElement[] = [{ name: 'body', attributes: {}, children: [] }];
  const parser: Parser = new Parser({
    onopentag(name, attributes) {
      const element = { name, attributes, children: [] };
      if (!unseen.test(name) && !('hidden' in attributes) && cssOf(element, 'display') !== 'none')
        open.at(-1)?.children.push(element);
      if (open.push(element) > maxDepth) parser.pause();
    },
    onclosetag() {
      if (open.length <= maxDepth) open.pop();
    },
    ontext(text) {
      const children = open.at(-1)?.children ?? [];
      const last = children.at(-1);
      if (typeof last === 'string') children[children.length - 1] = last + text;
      else children.push(text);
    },
  });
  parser.end(html.replaceAll(/\r\n?/g, '\n'));
  return open.length > maxDepth ? undefined : open[0];
}

/** The value of a property in the element's `style`, or ''. */
export function cssOf({ attributes: { style = '' } }: HtmlElement, property: string): string {
  if (!style.includes(property)) return '';
  const declaration = style.split(';').findLast((one) => one.trimStart().startsWith(`${property}:`)) ?? '';
  return declaration
    .slice(declaration.indexOf(':') + 1)
    .trim()
    .toLowerCase();
}

/** The outermost descendants that match. */
export function findAll(
  element: HtmlElement,
  matches: (one: HtmlElement) => boolean,
): readonly HtmlElement[] {
  return element.children.flatMap((child) => {
    if (typeof child === 'string') return [];
    return matches(child) ? [child] : findAll(child, matches);
  });
}

/** The text with its spaces and line breaks, as in code. */
export function textOf(node: HtmlNode): string {
  if (typeof node === 'string') return node.replaceAll('\u00a0', ' ');
  const text = node.children.map(textOf).join('');
  return /^(?:br|div|p)$/.test(node.name) && !text.endsWith('\n') ? `${text}\n` : text;
}
