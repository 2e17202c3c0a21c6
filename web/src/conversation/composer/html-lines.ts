import { codeSpan, labelledLink, literal, styledLine } from '../../../../src/client/markup/markup-writer.js';
import { cssOf, type HtmlElement } from './html-tree.js';

/** What a text inherits from the elements around it. */
export type Style = {
  readonly bold?: boolean;
  readonly italic?: boolean;
  readonly strike?: boolean;
  readonly code?: boolean;
  readonly keepsBreaks?: boolean;
  /** Headings are bold without signs. */
  readonly isHeading?: boolean;
  readonly href?: string | undefined;
  readonly language?: string | undefined;
};
export type Run = Style & { readonly text: string };

export const monospace = /mono(?!type)|courier|consolas|menlo|monaco|cascadia|lucida console|\bcode\b/i;

/** CSS overrides the tag: Google Docs puts everything into a `b` of normal weight. */
export function styleOf(element: HtmlElement, outer: Style): Style {
  const { name, attributes } = element;
  const css = (property: string) => cssOf(element, property);
  const [weight, space] = [css('font-weight'), css('white-space') || css('white-space-collapse')];
  const [, language] = /\b(?:language|lang|highlight-source)-([\w+#]+)/.exec(attributes.class ?? '') ?? [];
  return {
    ...outer,
    ...((/^(?:b|strong)$/.test(name) || /^(?:bold|[6-9]00)/.test(weight)) && { bold: true }),
    ...(/^(?:normal|[1-4]00)/.test(weight) && { bold: false }),
    ...((/^(?:i|em)$/.test(name) || css('font-style') === 'italic') && { italic: true }),
    ...((/^(?:s|del|strike)$/.test(name) || css('text-decoration').includes('line-through')) && {
      strike: true,
    }),
    ...((/^(?:code|kbd|samp|tt)$/.test(name) || monospace.test(css('font-family'))) && { code: true }),
    ...(space !== '' && { keepsBreaks: /^(?:pre|break-spaces)/.test(space) }),
    ...(/^(?:h[1-6]|th)$/.test(name) && { isHeading: true }),
    ...(name === 'a' && /^(?:https?:\/\/|mailto:)/i.test(attributes.href ?? '') && { href: attributes.href }),
    ...(language !== undefined && { language }),
  };
}

/** The markup of the runs of one line, with `literal` text. */
export function lineOf(runs: readonly Run[]): string {
  const groups: [Run, ...Run[]][] = [];
  let isAfterSpace = true;
  for (const run of runs) {
    const text: string = run.text.replaceAll(/\s+/g, ' ').slice(isAfterSpace && /^\s/.test(run.text) ? 1 : 0);
    if (text === '') continue;
    isAfterSpace = text.endsWith(' ');
    const last = groups.at(-1);
    // Adjacent runs are one link, or one piece of code.
    if (last && last[0].href === run.href && (run.href !== undefined || (run.code && last[0].code)))
      last.push({ ...run, text });
    else groups.push([{ ...run, text }]);
  }
  const spans = groups.flatMap((group) => {
    const text = group.map((run) => run.text).join('');
    const signs = signsOf(group[0]);
    const pieces =
      text === ' ' ? [text] : [/^ /.exec(text)?.[0], wordsOf(group, text.trim()), / $/.exec(text)?.[0]];
    return pieces.flatMap((source) => (source === undefined ? [] : [{ source, shown: source, signs }]));
  });
  return styledLine(spans).trim();
}

/** The indentation that a browser shows: preserved spaces, or those from the first no-break space on. */
export function indentOf(runs: readonly Run[]): string {
  const text = runs.map((run) => run.text).join('');
  const [, indent = ''] = (runs[0]?.keepsBreaks ? /^(\s*)/ : /^[ \t\n]*(\s*)/).exec(text) ?? [];
  return indent.replaceAll(/[^\t]/g, ' ');
}

function wordsOf(group: readonly [Run, ...Run[]], words: string): string {
  const [{ href, code }] = group;
  if (href === undefined) return code ? codeSpan(words) : literal(words);
  if ([words, `${words}/`, `mailto:${words}`].includes(href)) return literal(words);
  return labelledLink(lineOf(group.map((run) => ({ text: run.text, code: run.code === true }))), href);
}

/** Double signs also work within words. */
function signsOf({ bold, italic, strike, isHeading }: Style): readonly string[] {
  return [bold && !isHeading ? '**' : '', italic ? '_' : '', strike ? '~~' : ''].filter(Boolean);
}
