import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Cell, Item, MarkupNode, TableRow } from '../../src/client/markup/markup-node.js';
import { parseMarkup, sourceOf } from '../../src/client/markup/parse-markup.js';
import { fromMattermostMarkup } from '../../src/data/importers/mattermost/mattermost-markup.js';
import { readSlackMessage } from '../../src/data/importers/slack/slack-message.js';
import { fromTypedText } from '../../src/data/importers/slack/typed-text.js';
import { withCards } from '../../src/data/importers/source/cards.js';
import { postIn } from '../../src/features/integrations/webhooks/formats/read-post.js';
import { loadEmojiNames } from '../../src/model/slack/emoji-names.js';

// What readers see of a message in Slack's form, whether an import or a webhook has brought it.

const emoji = await loadEmojiNames();
const around = { authorOf: () => 'U1', uploadOf: () => undefined, pins: new Set<number>() };
const imported = (message: object): string =>
  fromTypedText(readSlackMessage({ ts: '1', ...message }, around).text, { emoji });
const posted = async (message: object): Promise<string> => (await postIn(message)).text;

function outline(node: MarkupNode | Item | TableRow | Cell): string {
  if (node.kind === 'mark') return '';
  if (node.kind === 'link') return `link{${node.href}}`;
  if (node.kind === 'entity') return node.value;
  if ('text' in node) return node.text;
  const parts = node.parts.map(outline);
  if (node.kind === 'labelled') return `[${parts.join('')}]link{${node.href}}`;
  if (node.kind === 'cell') return parts.join('') + (node.side === 'left' ? '' : `@${node.side}`);
  if (node.kind === 'row') return `[${parts.join(',')}]`;
  const detail = node.kind === 'block' ? node.language : node.kind === 'item' && node.level;
  return `${node.kind}${detail ? `.${detail}` : ''}{${parts.join('')}}`;
}

function shown(source: string): string {
  expect(sourceOf(parseMarkup(source))).toBe(source);
  return parseMarkup(source).map(outline).join('');
}

const url = 'https://a.example/b';
const link = `link{${url}}`;
const text = (words: string, ...styles: string[]): object => ({
  type: 'text',
  text: words,
  style: Object.fromEntries(styles.map((style) => [style, true])),
});
const plain = (words: string): object => ({ type: 'plain_text', text: words });
const mrkdwn = (words: string): object => ({ type: 'mrkdwn', text: words });
const raw = (words: string): object => ({ type: 'raw_text', text: words });
const section = (...elements: object[]): object => ({ type: 'rich_text_section', elements });
const code = (words: string): object => ({ type: 'rich_text_preformatted', elements: [text(words)] });
const rich = (...elements: object[]): object => ({ type: 'rich_text', elements });
const line = (...elements: object[]): object => rich(section(...elements));
const list = (fields: object, ...items: string[]): object => ({
  type: 'rich_text_list',
  ...fields,
  elements: items.map((item) => section(text(item))),
});
const button = { type: 'button', text: plain('Open'), url };
const option = (value: string): object => ({ text: plain(value), value });

describe.each([
  ['an import', imported],
  ['a webhook', posted],
])('%s', (_, convert) => {
  it.each([
    [`<${url}|\`4be1\`> tidy`, `[code{4be1}]${link} tidy`],
    [`\`<${url}|4be1>\` tidy`, `[code{4be1}]${link} tidy`],
    [`*<${url}|fix \`a &lt; b\` _now_ :tada:>*`, `bold{[fix code{a < b} italic{now} 🎉]${link}}`],
    [`*<${url} | b.py>*`, `bold{[b.py]${link}}`],
    [`it\`s <${url}>, isn\`t it`, `it\`s ${link}, isn\`t it`],
    [`see<${url}>s`, `see${link}s`],
    [`<${url}|https://a.example/…>`, link],
    [`<${url}/:tada:/"c".>`, `link{${url}/:tada:/%22c%22%2E}`],
    ['<@U1|ann>s <!DOCTYPE>', '@ann s <!DOCTYPE>'],
    ['```SELECT\n  id\nFROM orders```', 'block{SELECT\n  id\nFROM orders}'],
    ['```make\nmake test\n```', 'block{make\nmake test}'],
    ['```json\n{}\n```', 'block.json{{}}'],
    ['&gt; a\n&gt; ```b\n&gt; *c*```', 'quote{a}block{b\n*c*}'],
    [`Done!<${url}|a] b>`, `Done![a] b]${link}`],
    ['grep a\\.b &amp;copy;', 'grep a\\.b &copy;'],
    ['&gt;1 a', 'quote{1 a}'],
    ['finished:tada: :wave:hi a:tada:b ok:+1::skin-tone-3::x:', 'finished🎉 👋hi a🎉b ok👍🏼❌'],
    [
      'std::thread::spawn cache:key:7 a.c:100: b.c:3:warning: x',
      'std::thread::spawn cache:key:7 a.c:100: b.c:3:warning: x',
    ],
    ['cache:key:* user:id:{id} app.js:warning: unused', 'cache:key:* user:id:{id} app.js:warning: unused'],
    ['Makefile:100: great:100:', 'Makefile:100: great💯'],
  ])('shows the text %j', async (source, expected) => {
    expect(shown(await convert({ text: source }))).toBe(expected);
  });

  it.each([
    [
      'Join: zoommtg://a.example/7',
      { attachments: [{ text: 'a', actions: [{ text: 'Join', url: 'zoommtg://a.example/7' }] }] },
    ],
    ['its own text', { attachments: [{ is_share: false, text: 'its own text', blocks: [line(text('a'))] }] }],
    [
      '?q=a|b',
      {
        blocks: [rich({ type: 'rich_text_preformatted', elements: [{ type: 'link', url: `${url}?q=a|b` }] })],
      },
    ],
  ])('keeps %j', async (expected, message) => {
    expect(shown(await convert(message))).toContain(expected);
  });

  it.each<[string, ...object[]]>([
    [
      'list{item{1.Run code{make}}item{2.Wait}}via Planner',
      rich({
        type: 'rich_text_list',
        style: 'ordered',
        elements: [section(text('Run '), text('make', 'code')), section(text('Wait'))],
      }),
      { type: 'context', elements: [mrkdwn('via Planner')] },
    ],
    ['list{item{a}item{3.b}}', rich(list({ indent: 1 }, 'a'), list({ style: 'ordered', offset: 2 }, 'b'))],
    ['block{SELECT\n  id}', rich(code('SELECT\n  id'))],
    ['block.nim{a}', rich({ ...code('a'), language: 'nim' })],
    ['block{```js\n<@U1> &lt;\n```}', rich(code('```js\n<@U1> &lt;\n```'))],
    ['quote{a\nb}c', rich({ type: 'rich_text_quote', elements: [text('a\nb')] }, section(text('c')))],
    [
      'bold{a italic{b} code{c}} d',
      line(text('a ', 'bold'), text('b ', 'bold', 'italic'), text('c', 'bold', 'code'), text(' d')),
    ],
    ['unseen <@U1> :tada:', line(text('un', 'bold'), text('seen <@U1> :tada:'))],
    [`[code{a}]${link}`, line({ ...text('a', 'code'), type: 'link', url })],
    ['# a *b* `c` \\_\n---', line(text('# a *b* `c` \\_\n---'))],
    ['bold{_a_ b}', { type: 'header', text: plain('_a_ b') }],
    ['*a* :x:', { type: 'section', text: { ...plain('*a* :x:'), emoji: false } }],
    ['__init__', line(text('_'), text('init', 'italic'), text('_'))],
    ['finished🎉', line(text('finished'), { type: 'emoji', name: 'tada', unicode: '1f389' })],
    [
      'a👋🏼b:ours:',
      line(text('a'), { type: 'emoji', name: 'wave', skin_tone: 3 }, text('b'), {
        type: 'emoji',
        name: 'ours',
      }),
    ],
    ['@crew', line({ type: 'usergroup', usergroup_id: 'S1' })],
    ['#F405B3', line({ type: 'color', value: '#F405B3' })],
    ['T1', line({ type: 'team', team_id: 'T1' })],
    [`[1970-01-02 00:00 UTC]${link}`, line({ type: 'date', timestamp: 86_400, url })],
    [link, line({ type: 'message_mention', channel_id: 'C1', url })],
    [`[Plan]${link}`, line({ type: 'canvas', file_id: 'F1', label: 'Plan', url })],
    [
      `[bold{Tour}]${link}\nShort`,
      { type: 'video', title: plain('Tour'), video_url: url, description: plain('Short') },
    ],
    [
      `table{[host,load@right][a|b c,[d]${link}@right][,3@right]}`,
      {
        type: 'table',
        column_settings: [null, { align: 'right' }],
        rows: [
          [raw('host'), raw('load')],
          [raw('a|b\nc'), line({ type: 'link', text: 'd', url })],
          [null, { type: 'raw_number', value: 3 }],
        ],
      },
    ],
    [
      'table{[a,]}table{[b,]}',
      { type: 'table', rows: [[raw('a')]] },
      { type: 'data_table', rows: [[raw('b')]] },
    ],
    [
      'bold{Load}table{[,db][May,0]}',
      {
        type: 'data_visualization',
        title: 'Load',
        chart: { series: [{ name: 'db', data: [{ label: 'May', value: 0 }] }] },
      },
    ],
    [
      `heading{Use code{a}}italic{b} [code{c}]${link}block.nim{&lt;}`,
      { type: 'markdown', text: `# Use \`a\`\n*b* [\`c\`](${url})\n\`\`\`nim\n&lt;\n\`\`\`` },
    ],
    [`Log\n[Open]${link}`, { type: 'section', text: { text: 'Log' }, accessory: button }],
    [`[Plot]${link}`, { type: 'image', alt_text: 'Plot', slack_file: { url } }],
    [
      `bold{a}\nb\n[Open]${link}`,
      {
        type: 'carousel',
        elements: [{ type: 'card', title: plain('a'), body: plain('b'), actions: [button] }],
      },
    ],
    [
      'bold{a}\n🔴 b',
      {
        type: 'container',
        title: plain('a'),
        child_blocks: [{ type: 'alert', level: 'error', text: plain('b') }],
      },
    ],
    [
      `bold{a}\n✅ bold{b}\nc\n[d]${link}`,
      {
        type: 'plan',
        title: 'a',
        tasks: [
          {
            title: 'b',
            status: 'complete',
            output: line(text('c')),
            sources: [{ type: 'url', text: 'd', url }],
          },
        ],
      },
    ],
    [
      'bold{Pick}\n☐ a\n☑ b',
      {
        type: 'input',
        label: plain('Pick'),
        element: { type: 'checkboxes', options: ['a', 'b'].map(option), initial_options: [option('b')] },
      },
    ],
    [`[a]${link}`, { type: 'actions', elements: [{ type: 'overflow', options: [{ ...option('a'), url }] }] }],
    ['bold{a}\n———', { type: 'layout', label: 'a', rows: [{ items: [{ block: { type: 'divider' } }] }] }],
    [`[bold{a}]${link}`, { type: 'auth_provider', name: plain('a'), auth_url: url }],
    ['a', { type: 'section', text: plain('a'), accessory: { ...button, visible_to_user_ids: ['U1'] } }],
    [
      `📎 X1\n${link}`,
      { type: 'file', external_id: 'X1' },
      { type: 'call', call: { v1: { join_url: url } } },
    ],
  ])('shows blocks as %j', async (expected, ...blocks) => {
    expect(shown(await convert({ text: 'for <!subteam^S1|@crew>', blocks }))).toBe(expected);
  });

  it('keeps the code, tables and links of cards, also after code that was cut off', async () => {
    const attachments = [
      { title: 'Ticket 7', text: 'It stops here:\n```\nx = *p* 2\n```\nand\n```\ncut…' },
      { color: 'good', fields: [{ title: 'Query', value: '```SELECT\n1```' }] },
      { blocks: [{ type: 'table', rows: [[raw('a'), raw('b')]] }] },
      { actions: [{ text: 'Open', url }, { text: 'Needs an app' }] },
    ];
    const all = shown(await convert({ attachments }));
    expect(all.match(/(?:block|table|link)\{[^}]*\}|>|\w+: Needs/g)).toEqual([
      'block{x = *p* 2}',
      'block{cut…}',
      'block{SELECT\n1}',
      'table{[a,b]}',
      link,
      ...(convert === posted ? ['here: Needs'] : []),
    ]);
  });
});

it('an import shows the code of a card of Mattermost, and links with code in their label', () => {
  const source = withCards(`[\`a[0]\`](${url})`, [{ title: 'b', text: '```nim\n*c*\n```' }], 'markdown');
  const names = { emoji, person: () => undefined, group: () => undefined };
  expect(shown(fromMattermostMarkup(source, names))).toBe(`[code{a[0]}]${link}quote{bold{b}}block.nim{*c*}`);
});

it('an import keeps a message whose blocks are malformed or endless', () => {
  let deep: object = {};
  for (let i = 0; i < 20_000; i += 1) deep = { elements: [deep] };
  const blocks = [7, { type: 'table', rows: 'a' }, deep];
  expect(imported({ text: 'kept', blocks, attachments: [{ text: {}, fields: 3 }] })).toBe('kept');
});

it('no mix of styles changes the characters of rich text', () => {
  const words = fc.constantFrom(
    'a',
    ' b ',
    'c d',
    ', ',
    '(',
    ')',
    '.',
    '日本',
    '&lt;',
    '<@U1>',
    ':x:',
    'e\nf',
    '/',
  );
  const spans = fc.array(fc.tuple(words, fc.subarray(['bold', 'italic', 'strike', 'code'])));
  const property = fc.property(spans, (all) => {
    const block = line(text('x '), ...all.map(([one, styles]) => text(one, ...styles)), text(' y'));
    const characters = shown(imported({ blocks: [block] })).replace(/(?:bold|italic|strike|code)\{|\}/g, '');
    expect(characters).toBe(`x ${all.map(([one]) => one).join('')} y`);
  });
  fc.assert(property, { numRuns: 200 });
});

it('closes a shortened block that contains fences', async () => {
  const source = await posted({ blocks: [rich(code(`\`\`\`\n@all\n\`\`\`\n${'line\n'.repeat(5_000)}`))] });
  expect(shown(source)).toMatch(/^block\{```\n@all\n```\n[line\n]+\}\n?… \(shortened\)$/);
});

it('takes the largest webhooks of the shapes that invite quadratic work', async () => {
  const underscores = line(text(`_${'a_a'.repeat(100_000)} ${url}${'_'.repeat(400_000)}`, 'bold'));
  const numbered = rich({
    ...list({ style: 'ordered', offset: '1'.repeat(500_000) }),
    elements: Array(50_000).fill({}),
  });
  for (const block of [underscores, numbered])
    expect(await posted({ blocks: [block] })).toContain('(shortened)');
});

describe('an import shows what was typed', () => {
  const auto = (word: string, address = `http://${word}`) => ({ type: 'link', url: address, text: word });

  it.each([
    ['<http://is.na|is.na>(x), <http://makefile.in|Makefile.in>', 'is.na(x), Makefile.in'],
    ['<http://a.com|a.com> <http://b.na/c|b.na/c>', '[a.com]link{http://a.com/} [b.na/c]link{http://b.na/c}'],
    ['`<http://is.na|is.na>` `<http://xn--bro-hoa.de/|büro.de>`', 'code{is.na} code{büro.de}'],
    ['ID<tel:+15550100|555-0100> `<tel:5550100|555 0100>`', 'ID555-0100 code{555 0100}'],
    ['`<mailto:git@a.example|git@a.example>:b`', 'code{git@a.example:b}'],
    [`[a](<${url}>) **b** __c__ ~~d~~`, `[a](${link}) **b** __c__ ~~d~~`],
    ['|a|b|\n|c|d|', '|a|b|\n|c|d|'],
    [`a\n\n    *b* <${url}>\n\n\tc`, `a\n\n    bold{b} ${link}\n\n\u2003c`],
    ['&gt;     a', 'quote{    a}'],
    ['a\tb\nc\td', 'a\u2003b\nc\u2003d'],
    ['[1]: a\n    b', '[1]: a\n    b'],
    ['a\n# \n    b', 'a\n# \n    b'],
    ['1. a\n1. b', '1. a\n1. b'],
  ])('in the text %j', (source, expected) => {
    expect(shown(imported({ text: source }))).toBe(expected);
  });

  it('in rich text', () => {
    const code = { type: 'rich_text_preformatted', elements: [auto('df.name'), text(' '), auto('a.com')] };
    const blocks = [rich(section(auto('my_app.py'), text(':\n\n    *a*\n')), code)];
    expect(shown(imported({ blocks }))).toBe('my_app.py:\n\n    *a*block{df.name a.com}');
  });

  it('whatever the layout', () => {
    const pieces = ['\n', '\n\n', '    ', '  ', '\t', 'a', 'b ', '> ', '# ', '*', '|', '```', '[1]: ', '==='];
    const property = fc.property(fc.array(fc.constantFrom(...pieces), { maxLength: 14 }), (all) => {
      const words = `x${all.join('')}y`;
      const spaced = (one: string) => one.replaceAll('\u2003', '\t');
      expect(spaced(shown(imported({ blocks: [line(text(words))] })))).toBe(words);
    });
    fc.assert(property, { numRuns: 300 });
  });

  it("without Slack's words around an old upload", () => {
    const upload = { subtype: 'file_share', file: { id: 'F1', name: 'a.png' } };
    const line = (title: string) => `<@U1|ann> uploaded a file: <${url}|${title}> and commented: *look*`;
    expect(['a.png', 'Plan'].map((title) => imported({ ...upload, text: line(title) }))).toEqual([
      '*look*',
      'Plan\n*look*',
    ]);
  });
});
