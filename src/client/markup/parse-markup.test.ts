import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { processorTime } from '../../../test/testkit/time/processor-time.js';
import { mentionedIn } from '../rules/text-validation.js';
import type { Item, MarkupNode } from './markup-node.js';
import { parseMarkup, sourceOf } from './parse-markup.js';

/** The visible text with the kinds of its nodes: `<bold>word</bold>`. */
function shown(nodes: readonly (MarkupNode | Item)[]): string {
  return nodes
    .map((node) => {
      if (node.kind === 'text' || node.kind === 'number') return node.text;
      if (node.kind === 'mark') return '';
      if ('text' in node) return `<${node.kind}>${node.text}</${node.kind}>`;
      if (node.kind === 'table') {
        const rows = node.parts.map((row) => {
          const cells = row.parts.map(
            ({ parts, side }) => shown(parts) + (side === 'left' ? '' : ` (${side})`),
          );
          return cells.join(' | ') + (row.isHead ? ' (head)' : '');
        });
        return `<table>${rows.join('\n')}</table>`;
      }
      const more = node.kind === 'block' && node.language !== '' ? ` ${node.language}` : '';
      const level = node.kind === 'item' && node.level > 0 ? ` ${node.level}` : '';
      return `<${node.kind}${more}${level}>${shown(node.parts)}</${node.kind}>`;
    })
    .join('');
}

const look = (text: string) => shown(parseMarkup(text));

describe('parseMarkup', () => {
  it.each([
    ['*bold*, **bold** and _italic_', '<bold>bold</bold>, <bold>bold</bold> and <italic>italic</italic>'],
    ['~gone~ ~~gone~~', '<strike>gone</strike> <strike>gone</strike>'],
    ['*a _b ~c~ d_ e*', '<bold>a <italic>b <strike>c</strike> d</italic> e</bold>'],
    ['(*"quoted"*)? *Yes!*', '(<bold>"quoted"</bold>)? <bold>Yes!</bold>'],
    ["*Ben*'s *two* words*", "<bold>Ben</bold>'s <bold>two</bold> words*"],
    ['这是*重点*内容', '这是<bold>重点</bold>内容'],
    ['*مرحبا*، *كيف*؟', '<bold>مرحبا</bold>، <bold>كيف</bold>؟'],
    ['*नमस्ते*। ¿*Qué*? ¡*Hola*!', '<bold>नमस्ते</bold>। ¿<bold>Qué</bold>? ¡<bold>Hola</bold>!'],
    ['_see https://a.example/_', '<italic>see <link>https://a.example/</link></italic>'],
    ['*run `a * b`*', '<bold>run <code>a * b</code></bold>'],
    ['*https://a.example/_x*', '<bold><link>https://a.example/_x</link></bold>'],
    ['``a`` and `b`', '<code>a</code> and <code>b</code>'],
    ['in _#ops_', 'in <italic><group>#ops</group></italic>'],
  ])('finds what is formatted in %j', (written, expected) => {
    expect(look(written)).toBe(expected);
  });

  it.each([
    'snake_case_words, 2*3*4 and 2 * 3 * 4',
    '#1 is no heading\n#',
    'src/**/*.ts and lib/**/*.js, *.ts and *.js',
    '__init__.py and __tests__, ~/bin and ~/lib, f**k, /* a */ b */',
    'one *star, * two *\nstars*',
    '*_* ^_^ ^_^ >_< >:( ¯\\_(ツ)_/¯ \\o/ -_- -_-',
    '1. in the middle',
    '- no',
    '-> there\n>:(\n>5 people',
    '<b>x</b> &unknown; &#27; [a](javascript:b) ![x](y)',
    'a | b\nc | d',
    '\tif (x) {\n\t\ty();\n\t}',
    '`',
    '``',
    '```',
    '``````',
    'a ` b',
    '`a\nb`',
    '```\n\n```',
    '```a',
    '',
  ])('leaves %j as it was typed', (written) => {
    expect(look(written)).toBe(written);
  });

  it('shows blocks of code, quotes and lists by themselves', () => {
    expect(look('run\n```sh\n> *a*\n```\n> said *so*\n> @ann\nyes')).toBe(
      'run<block sh>> *a*</block><quote>said <bold>so</bold>\n@ann</quote>yes',
    );
    expect(look('a\n- b\n  * c\nd')).toBe('a<list><item>b<list><item 1>c</item></list></item></list>d');
    expect(look('3. b\n7) c')).toBe('<list><item>3.b</item><item>7)c</item></list>');
    expect(look('```one``` two')).toBe('<block>one</block> two');
  });

  it('shows lists as word processors copy them', () => {
    expect(look('Bring:\n•\ttent\no\tpegs\n•\tstove')).toBe(
      'Bring:<list><item>tent<list><item 1>pegs</item></list></item><item>stove</item></list>',
    );
    expect(look('1.\tGo\na)\tleft\n\t•\tor right')).toBe(
      '<list><item>1.Go</item><item>a)left<list><item 1>or right</item></list></item></list>',
    );
    expect(look('Nr\tName\n1.\tann\n2.\tben')).toBe('<table>Nr | Name\n1. | ann\n2. | ben</table>');
    expect(look('1.\tann\t9\n2.\tben\t8')).toBe('<table>1. | ann | 9\n2. | ben | 8</table>');
    expect(look('o no\no yes')).toBe('o no\no yes');
  });

  it('keeps the columns of tables', () => {
    expect(look('x\n| a | *b* |\n|:-:|--:|\n| `1|2` | |\ny')).toBe(
      'x<table>a (center) | <bold>b</bold> (right) (head)\n<code>1|2</code> (center) |  (right)</table>y',
    );
    expect(look('| a | b |\n| c | d |')).toBe('<table>a | b\nc | d</table>');
    expect(look('\tMon\tTue\nann\t1\t2')).toBe('<table> | Mon | Tue\nann | 1 | 2</table>');
  });
});

const person = { accountId: 'A', username: 'ann', everyone: false };
const parts = [
  ...['*', '**', '_', '~', '`', '```', '```js\n', '> ', '>', '\n', ' ', '- ', '1. ', '|', '| - |', '\t'],
  ...['@ann', 'word', '重点', '👍🏽', '.', '/', '(', ')', '#ops', 'https://a.example/_b'],
];
const anyText = fc.array(fc.constantFrom(...parts), { maxLength: 30 }).map((all) => all.join(''));

function mentionsIn(
  nodes: readonly (MarkupNode | Item)[],
  inside: readonly string[] = [],
): readonly string[] {
  return nodes.flatMap((node): readonly string[] => {
    if (node.kind === 'mention') return [inside.join(' ')];
    if ('text' in node) return [];
    if (node.kind !== 'table') return mentionsIn(node.parts, [...inside, node.kind]);
    return node.parts.flatMap((row) => row.parts.flatMap((cell) => mentionsIn(cell.parts, inside)));
  });
}

describe('whatever is typed', () => {
  const options = { seed: 22, numRuns: 3_000 };

  it('loses nothing', () => {
    fc.assert(
      fc.property(anyText, (text) => {
        expect(sourceOf(parseMarkup(text, [person]))).toBe(text);
      }),
      options,
    );
  });

  it('mentions for servers whom it mentions for readers: nobody in code and quotes', () => {
    fc.assert(
      fc.property(anyText, (text) => {
        const seen = mentionsIn(parseMarkup(text, [person])).filter((place) => !place.includes('quote'));
        expect(seen.every((place) => !/code|block/.test(place))).toBe(true);
        expect(mentionedIn(text).includes('ann')).toBe(seen.length > 0);
      }),
      options,
    );
  });

  it('needs no more than a moment for 16 KiB', () => {
    const size = 16 * 1_024;
    const hostile = [
      ...parts,
      '*a ',
      '**a* ',
      '*a_',
      '_a *b ',
      '*.',
      '`a',
      '```a',
      '> > ',
      '>a\n',
      '  - a\n',
      '| a ',
      '|a|b|\n',
      'a\tb\n',
      '|-',
      '[a](',
      'https://a.b/(',
      '@a',
    ];
    const slow = hostile.filter((part) => {
      const text = part.repeat(Math.ceil(size / part.length)).slice(0, size);
      // Three times, as the first one is compiled on its way.
      return [1, 2, 3].every(
        () =>
          processorTime(() => {
            parseMarkup(text, [person]);
            mentionedIn(text);
          }) > 300,
      );
    });
    expect(slow).toEqual([]);
  });
});
