import { literal, restored } from '../markup/literal-text.js';
import { bold, codeSpan, fenced, joined, quoted } from '../markup/markup-writer.js';
import { dateText, escaped, plainText } from './mrkdwn.js';
import type { PayloadPart } from './payload-part.js';
import { styledLine, type Span } from '../markup/styled-line.js';

export const divider = '———';
const styles = Object.entries({ bold: '*', italic: '_', strike: '~' });
const bullets = new Map([
  ['checked', '- [x]'],
  ['unchecked', '- [ ]'],
]);
const maxIndent = 8;

type Inline = Omit<Span, 'signs'> & { readonly isText?: boolean };

/** A block of the type `rich_text`, in mrkdwn. */
export function richText(block: PayloadPart): string {
  const texts = block.parts('elements').map((element) => {
    const text = elementText(element);
    const hasBorder = element.number('border') > 0 && element.text('type') === 'rich_text_list';
    return hasBorder ? quoted(text) : text;
  });
  // A section has the line break before the next element, or not.
  return texts
    .map((text) => (text === '' || text.endsWith('\n') ? text : `${text}\n`))
    .join('')
    .trimEnd();
}

function elementText(element: PayloadPart): string {
  switch (element.text('type')) {
    case 'rich_text_list':
      return listText(element);
    case 'rich_text_preformatted': {
      const code = element.parts('elements').map(codeText);
      return fenced(code.join('').replace(/\n$/, ''), element.text('language'));
    }
    case 'rich_text_quote':
      return quoted(sectionText(element));
    case 'rich_text_header':
      return bold(sectionText(element).trim());
    case 'rich_text_divider':
      return divider;
    default:
      return sectionText(element);
  }
}

/** Slack makes links of the addresses in code. They stay as they were typed. */
function codeText(element: PayloadPart): string {
  const isAddress =
    element.text('type') === 'link' && ['', element.text('url')].includes(element.text('text'));
  return isAddress ? escaped(element.text('url')) : withBackticks(inlineOf(element).source);
}

/** The backticks in code decide how many enclose it. */
function withBackticks(code: string): string {
  return code.replaceAll(literal('`'), restored);
}

function listText(list: PayloadPart): string {
  const style = list.text('style');
  const indent = '  '.repeat(Math.min(list.number('indent'), maxIndent));
  const first = list.number('offset') + 1;
  const items = list.parts('elements').map((item, i) => {
    const sign = style === 'ordered' ? `${first + i}.` : (bullets.get(style) ?? '•');
    return `${indent}${sign} ${sectionText(item).trim()}`;
  });
  return joined(items);
}

function sectionText(section: PayloadPart): string {
  const lines: (Span & { readonly isCode: boolean })[][] = [[]];
  for (const element of section.has('elements') ? section.parts('elements') : [section]) {
    const style = element.lenient().part('style');
    const signs = styles.filter(([name]) => style.text(name) === 'true').map(([, sign]) => sign);
    const isCode = style.text('code') === 'true';
    const inline = inlineOf(element);
    for (const [i, one] of (inline.isText ? inline.shown.split('\n').map(textInline) : [inline]).entries()) {
      if (i > 0) lines.push([]);
      const line = lines.at(-1) ?? [];
      // Backticks that touch would not be read as two pairs.
      const last = isCode && line.at(-1)?.isCode ? line.pop() : undefined;
      if (last) line.push({ ...last, source: last.source + one.source });
      else for (const part of isCode ? [one] : withSpacesApart(one)) line.push({ ...part, signs, isCode });
    }
  }
  return lines.map((line) => styledLine(line.map((span) => (span.isCode ? asCode(span) : span)))).join('\n');
}

function withSpacesApart(inline: Inline): readonly Inline[] {
  if (!inline.isText) return [inline];
  const { shown } = inline;
  const start = shown.length - shown.trimStart().length;
  const end = start + shown.trim().length;
  return [shown.slice(0, start), shown.slice(start, end), shown.slice(end)].filter(Boolean).map(textInline);
}

function asCode(span: Span): Span {
  const source = withBackticks(span.source);
  if (source.trim() === '') return span;
  // In mrkdwn, only a block can contain a backtick.
  if (source.includes('`')) return { source: fenced(source), shown: ' ', signs: [] };
  return { ...span, source: codeSpan(source), shown: '`code`' };
}

function inlineOf(element: PayloadPart): Inline {
  const reference = (sign: string, field: string): Inline => ({
    source: `<${sign}${escaped(element.text(field))}>`,
    shown: 'name',
  });
  switch (element.text('type')) {
    case 'text':
      return textInline(element.exact('text'));
    case 'emoji':
      return { source: emojiOf(element), shown: '🙂' };
    case 'user':
    case 'canvas_user_mention':
      return reference('@', 'user_id');
    case 'channel':
      return reference('#', 'channel_id');
    case 'canvas_message_unfurl':
      return reference('#', 'root_message_channel');
    case 'usergroup':
      return reference('!subteam^', 'usergroup_id');
    case 'broadcast':
      return reference('!', 'range');
    case 'date':
      return link(element.text('fallback') || dateText(element.number('timestamp')), element.text('url'));
    default:
      return otherInline(element.lenient());
  }
}

/** Links, tags, colours, citations, and mentions of messages, files, canvases, lists, workflows and workspaces. */
function otherInline(element: PayloadPart): Inline {
  const url = element.text('url');
  const label = ['text', 'label', 'title', 'value'].map((name) => element.exact(name)).find(Boolean);
  if (label !== undefined || url !== '') return link(label ?? '', url);
  if (element.has('channel_id'))
    return { source: `<#${escaped(element.text('channel_id'))}>`, shown: 'name' };
  const id = element.names.find((name) => name.endsWith('_id')) ?? '';
  return textInline(element.part('text').text('text') || element.text(id));
}

function textInline(text: string): Inline {
  return { source: plainText(text), shown: literal(text), isText: true };
}

function link(label: string, url: string): Inline {
  if (!/^(?:[a-z][a-z\d+.-]*:\/\/|mailto:|tel:)/i.test(url))
    return textInline(label && url && label !== url ? `${label} (${url})` : label || url);
  const target = escaped(url.replace(/[\s|]/g, encodeURIComponent));
  const words = label === url ? '' : label.replaceAll('\n', ' ');
  return {
    source: `<${joined([target, plainText(words)], '|')}>`,
    shown: words.replace(/\S(?:.*\S)?|^$/, 'link'),
  };
}

function emojiOf(element: PayloadPart): string {
  const [codes, tone] = [element.text('unicode'), element.number('skin_tone')];
  const lacksTone = tone > 1 && !/1f3f[b-f]/i.test(codes);
  if (/^[\da-f]{2,5}(?:-[\da-f]{2,5}){0,15}$/i.test(codes) && !lacksTone)
    return escaped(String.fromCodePoint(...codes.split('-').map((code) => Number.parseInt(code, 16))));
  const name = element.text('name');
  // Unlike `:name:`, this form is an emoji whatever stands beside it.
  return `<!emoji^${escaped(lacksTone && !name.includes('::') ? `${name}::skin-tone-${tone}` : name)}>`;
}
