import fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { readMarkup } from './block-reader.js';
import { childrenOf, locatedNodes, shownText, sourceOf, withTask, type AnyNode } from './markup-node.js';
import { mentionedIn } from './mentions.js';
import { parseMarkup } from './parse-markup.js';
import { plainTextOf } from './plain-text.js';

// Markdown from other programs. src/client/markup/parse-markup.test.ts has what people type in chats.

vi.mock('./block-reader.js', { spy: true });

const ann = { accountId: 'A', username: 'ann', everyone: false };
const url = 'https://a.example/';

function outline(node: AnyNode): string {
  if ('text' in node)
    return ['link', 'task'].includes(node.kind) ? `${node.kind}{${node.text}}` : shownText([node]);
  const inner = node.parts.map(outline).join('');
  if (node.kind === 'labelled') return `${node.isImage ? 'image' : 'a'}(${node.href}${node.title}){${inner}}`;
  if (node.kind === 'heading') return `h${node.level}{${inner}}`;
  if (node.kind === 'block') return `block.${node.language}{${inner}}`;
  return `${node.kind === 'cell' ? node.side : node.kind}{${inner}}`;
}

const look = (text: string) => parseMarkup(text).map(outline).join('');
const nodesIn = (text: string) => locatedNodes(parseMarkup(text, [ann])).map(({ node }) => node);

it.each([
  ['## A *b* ##\n\nc\n\n---\nD\n===', 'h2{A bold{b}}c\nrule{}h1{D}'],
  ['a\nb\n---\nc', 'a\nbrule{}c'],
  ['***a*** **b *c*** __d e__ un**f**g', 'italic{bold{a}} bold{b italic{c}} bold{d e} unbold{f}g'],
  ['\\*a\\* \\[b] &lt;&#65; c\\\nd', '*a* [b] <A c\nd'],
  ['``a ` b`` `` `c` `` ```` ``` ````', 'code{a ` b} code{`c`} code{```}'],
  [`[a *b*](${url}(c) "t") ![](${url})`, `a(${url}(c)t){a bold{b}} image(${url}){}`],
  [`[![CI](${url}b.svg)](${url}) [${url}](<${url}>)`, `a(${url}){CI} a(${url}){${url}}`],
  [`[a][B] [b] [c] [d][e]\n\n[b]: ${url}`, `a(${url}){a} a(${url}){b} [c] [d][e]`],
  [`[unused]: ${url}`, `[unused]: link{${url}}`],
  ['- [x] a\n- [ ] b\n- [y] c', 'list{item{task{[x]}a}item{task{[ ]}b}item{[y] c}}'],
  ['[a](/b.md#c) ![d](e.png) [MIT](LICENSE) ![](f.png) g[h](i/j)', 'a d MIT ![](f.png) g[h](i/j)'],
  ['[Set *up*](#set-up)', 'Set bold{up}'],
  ['- [ ] a', 'list{item{task{[ ]}a}}'],
  ['1. a\n\n1. b\n\n   c\n\n1. d', 'list{item{1.a}item{2.b\n\nc}item{3.d}}'],
  ['1. a\n  - b\n2. c', 'list{item{1.alist{item{b}}}item{2.c}}'],
  ['Next:\n3. a\n4. b', 'Next:list{item{3.a}item{4.b}}'],
  ['1. Run:\n   ```py\n   if a:\n\n     b\n   ```', 'list{item{1.Run:block.py{if a:\n\n  b}}}'],
  ['- a\n    ```\n    b\n     c\n    ```', 'list{item{ablock.{b\n c}}}'],
  ['1. ```\na\n```\n2. b', 'list{item{1.block.{a}}item{2.b}}'],
  ['> - a\n>   b\n> ```\n> c\n> d\n> ```\ne', 'quote{list{item{a\nb}}block.{c\nd}}e'],
  ['> **a\n> b**\n>\n> c', 'quote{bold{a\nb}\n\nc}'],
  ['Run:\n\n    a\n      b', 'Run:\nblock.{a\n  b}'],
  ['```rust title="a"\n/// ```\nb("```");\n```', 'block.rust{/// ```\nb("```");}'],
  ['see ```a()\n\n- b``` c', 'see block.{a()\n\n- b} c'],
  ['```let a = 1\nb\n```', 'block.{let a = 1\nb}'],
  ['```\na```\nb\n```\nc\n```', 'block.{a}bblock.{c}'],
  ['a | b\n:-: | --:\n`c\\|` | d\\|e', 'table{row{center{a}right{b}}row{center{code{c|}}right{d|e}}}'],
  ['> | a |\n> |---|\n> | b |\n> c', 'quote{table{row{left{a}}row{left{b}}}c}'],
  ['a\n@@ -1,3 +1,2 @@\n- b\n\n c\n\n- d', 'ablock.diff{@@ -1,3 +1,2 @@\n- b\n\n c}list{item{d}}'],
  ['--- a\n+++ b\n- *c*\nok?', 'block.diff{--- a\n+++ b\n- *c*}ok?'],
  ['diff --git a/a b/a\nindex 1a..2b\n+# c', 'block.diff{diff --git a/a b/a\nindex 1a..2b\n+# c}'],
  ['> ```do not run\n> a\n> ```', 'quote{block.{do not run\na}}'],
  ['```js title="a" do not run\nb\n```', 'block.{js title="a" do not run\nb}'],
  ['```Error:ENOENT\na\n```', 'block.{Error:ENOENT\na}'],
  ['~~~a b\nc\n~~~\nd', 'block.{a b\nc}d'],
  ['a\n~~~\nb\n~~~\nc', 'ablock.{b}c'],
  ['+ a\n+ b\n  - c', 'list{item{a}item{blist{item{c}}}}'],
  ['- a\n  ```\n  - b\n  + c\n  ```', 'list{item{ablock.{- b\n+ c}}}'],
  ['**注意：**API 使用API**重要**x', 'bold{注意：}API 使用APIbold{重要}x'],
  [`[ERROR]: ${url}a (b)\n[ERROR]: ${url}c`, `[ERROR]: link{${url}a} (b)\n[ERROR]: link{${url}c}`],
  [`[&#8203;](${url})`, `image(${url}){\u200b}`],
])('reads %j', (text, expected) => {
  expect(look(text)).toBe(expected);
  expect(look(text.replaceAll('\n', '\r\n')).replaceAll('\r', '')).toBe(expected);
});

it.each([
  String.raw`C:\Users\_ann\.ssh\*.pub, \\host\share\_a and .\_build`,
  'make \\\n  all',
  'x**2 + y**2, f(**a, **b), **/node_modules/**',
  'a[i][j](k) [a](data:text/html,b) [a](https://ann@b)',
  '[ERROR]: failed',
  '- slow\n+ cheap',
  'Thanks\n--\nAnn',
  'def a():\n    b\n\n    # c',
  '1 foo()\n  ~~~\n\n2 other()\n  ~~~~~\n\nFound 2 errors',
  'a / b\n~~^~~',
  '-   a: 1,\n    b: 2,\n+   c: 3',
  '  + resource {\n      + a = 1\n      - b = 2\n    }',
  '5\n+ 3',
  '* * * * * a.sh\n* 2 * * 1-5 b.sh',
  '<<<<<<< HEAD\na\n=======\nb\n>>>>>>> main',
  '__initData__ paint[0](#fff)',
])('leaves %j as typed', (text) => {
  expect(look(text)).toBe(text);
});

it('ticks the task at an offset, and nothing else', () => {
  const text = '`[ ]`\n> - [ ] a';
  const at = nodesIn(text).find((node) => node.kind === 'task')?.at ?? -1;
  expect(withTask(text, at, true)).toBe('`[ ]`\n> - [x] a');
  expect(withTask(text, at + 1, true)).toBe(text);
});

it('makes one plain line of it', () => {
  expect(plainTextOf(`## A\n[b](${url}) &amp;\n- [x] c\n\n1. d\n1. ![](${url})`, 99)).toBe(
    `A b & ☑ c 1. d 2. ${url}`,
  );
});

it.each([
  ['# @ann', true],
  ['- [ ] _@ann_', true],
  ['> a\n@ann', true],
  ['[@ann]', true],
  ['a|b\n-|-\nc|@ann', true],
  ['- a\n  > @ann', false],
  ['~~~\n@ann\n~~~', false],
  ['`` ` @ann``', false],
  ['@@ -1 +1 @@\n+ @ann', false],
  [`[@ann](${url}?@ann "@ann")`, false],
  ['\\@ann &#64;ann @ann\\_lee', false],
])('notifies exactly if it shows a mention in %j', (text, expected) => {
  expect(mentionedIn(text).includes('ann')).toBe(expected);
  expect(nodesIn(text).some(({ kind }) => kind === 'mention')).toBe(expected);
});

it('does not parse a text that can mention nobody', () => {
  vi.mocked(readMarkup).mockClear();
  mentionedIn('# Lunch @ *noon*');
  expect(readMarkup).not.toHaveBeenCalled();
  mentionedIn('@ann');
  expect(readMarkup).toHaveBeenCalledOnce();
});

it('loses nothing, hides no words, and shows the mentions that notify', () => {
  const signs = fc.constantFrom(
    '*',
    '**',
    '_',
    '~~',
    '`',
    '``',
    '\n```\n',
    '\n',
    '\n\n',
    '\r\n',
    ' ',
    '    ',
    '\t',
    '> ',
    '- ',
    '1. ',
    '•\t',
    '# ',
    '---',
    '|',
    '|-|',
    '[',
    ']',
    '![',
    '[x] ',
    `](${url})`,
    '[r]',
    `\n[r]: ${url}\n`,
    '\\',
    '&amp;',
    '<',
    '>',
    '@@ -1 +1 @@\n',
    '@ann',
    '語',
    '👍🏽',
  );
  const property = fc.property(fc.array(signs, { maxLength: 30, size: 'max' }), (all) => {
    const text = all.join('');
    const nodes = parseMarkup(text, [ann]);
    expect(sourceOf(nodes)).toBe(text);
    expect(shownText(nodes).split('語').length).toBe(text.split('語').length);
    expect(mentionedIn(text).includes('ann')).toBe(
      locatedNodes(nodes).some(({ node }) => node.kind === 'mention'),
    );
  });
  fc.assert(property, { seed: 1, numRuns: 2_000 });
});

function depthOf(nodes: readonly AnyNode[]): number {
  return nodes.reduce((max, node) => Math.max(max, 1 + depthOf(childrenOf(node))), 0);
}

it.each([
  ['items', `a\n${'- '.repeat(8_000)}b`],
  ['quotes', '>'.repeat(16_000)],
  ['indentation', Array.from({ length: 120 }, (_, i) => `${'  '.repeat(i)}- a`).join('\n')],
  ['emphasis', '**a _b '.repeat(1_000) + 'c_ d** '.repeat(1_000)],
  ['stars', `${'*'.repeat(8_000)}a${'*'.repeat(8_000)}`],
  ['pictures', '![*a '.repeat(800) + 'b*](http://a)'.repeat(800)],
])('bounds the depth of nested %s', (_, text) => {
  const nodes = parseMarkup(text);
  expect(depthOf(nodes)).toBeLessThan(50);
  expect(sourceOf(nodes)).toBe(text);
});

it.each([
  ['item', '- a\n'.repeat(4_000), 1_500],
  ['bold', '*a* '.repeat(4_000), 1_000],
  ['labelled', `${'[a] '.repeat(2_000)}\n\n[a]: ${url}${'b'.repeat(8_000)}`, 9],
])('bounds the work for nodes of the kind %s', (kind, text, count) => {
  expect(nodesIn(text).filter((node) => node.kind === kind).length).toBe(count);
});
