import { expect, it } from 'vitest';
import { hasOpenFence } from './open-fence.js';
import { pastedMarkup } from './pasted-markup.js';

const url = 'https://a.example/b';

/** The selection is between ‹ and ›. */
function paste(plain: string, html = '', field = '‹›'): string | undefined {
  const selected = {
    text: field.replaceAll(/[‹›]/g, ''),
    from: field.indexOf('‹'),
    to: field.indexOf('›') - 1,
  };
  return pastedMarkup({ plain, html }, selected);
}

it.each([
  [
    'GitHub',
    `<h2 style="font-weight: 600">Plan</h2><a href="${url}#plan"><svg><path/></svg></a><ul>\n<li><input type="checkbox" checked> <a href="${url}">run <code>a_b</code></a></li>\n<li>then<div class="highlight highlight-source-python"><pre>if a:\n    <span>b</span></pre></div></li></ul>`,
    `## Plan\n\n- [x] [run \`a_b\`](${url})\n- then\n  \`\`\`python\n  if a:\n      b\n  \`\`\``,
  ],
  [
    'Google Docs',
    '<b style="font-weight:normal;" id="docs-internal-guid-1"><ol><li><p><span style="font-weight:700;white-space:pre;white-space:pre-wrap;">a </span><span style="font-style:italic">b</span></p></li><ul><li><p>c</p></li></ul></ol></b>',
    '1. **a** _b_\n   - c',
  ],
  [
    'Word',
    [1, 2]
      .map(
        (level) =>
          `<p style='mso-list:l0 level${level} lfo1'><![if !supportLists]><span style='mso-list:\r\nIgnore'>·<span>&nbsp; </span></span><![endif]>a\r\nb<o:p></o:p></p>`,
      )
      .join('\r\n'),
    '- a b\n    - a b',
  ],
  [
    'Slack',
    '<div><s>a</s><span data-stringify-type="paragraph-break"></span>b</div><pre data-stringify-type="pre">c<br> d</pre><blockquote>e<br>f</blockquote>',
    '~~a~~\n\nb\n```\nc\n d\n```\n\n> e\n> f',
  ],
  [
    'a table',
    '<table><tr><th>a<th align=right>b<tr><td>c|d<td>1</table>',
    '| a | b |\n| --- | --: |\n| c\\|d | 1 |',
  ],
  ['text with signs', '<b>a</b> *b* c_d 2*3 un<i>seen</i>', '**a** \\*b* c_d 2*3 unseen'],
  [
    'indented lines',
    '<div style="white-space: pre-wrap"><b>a</b>\n  b\n\n    c</div>',
    '**a**\n  b\n\n    c',
  ],
  ['a mail', '<b>a</b><br>\n&nbsp; b<br>\n  c<p>&nbsp; &nbsp; d</p>', '**a**\n  b\nc\n\nd'],
  ['scripts', '<script>a</script><a href="javascript:a"><b>b</b></a>', '**b**'],
])('converts the HTML of %s', (_, html, markup) => {
  expect(paste('text', html)).toBe(markup);
});

it.each([
  [
    'VS Code',
    '<div style="font-family: Consolas, monospace;white-space: pre;"><div><span style="font-style: italic;"># a</span></div><div>b</div></div>',
  ],
  ['a terminal', '<pre><font color="#26A269"><b>ann@host</b></font>$ ls *</pre>'],
  ['unformatted HTML', '<div># a *b*</div><div>- c_d</div><div>- `e`</div>'],
  ['words of a heading', '<h1>a</h1>'],
  ['endless nesting', `${'<b>'.repeat(100_000)}a`],
  ['markup that no message can hold', `<a href="${url}">a</a> `.repeat(800)],
])('leaves the plain text of %s', (_, html) => {
  expect(paste('text', html)).toBeUndefined();
});

it('links the selected words', () => {
  expect(paste(url, '', 'see ‹the log ›now')).toBe(`[the log](${url}) `);
  expect(paste(url, '', '‹- a›')).toBe(`- [a](${url})`);
});

it.each(['a ‹›', '`a ‹b›`', '```\n‹a›', '‹https://c.example›', 'https://‹c›.example', '[a](‹url›)'])(
  'pastes an address as it is into %j',
  (field) => {
    expect(paste(url, `<a href="${url}">Title</a>`, field)).toBeUndefined();
  },
);

it('fences a part of a diff, on lines of its own', () => {
  expect(paste('- a\n  b\n+ c', '', 'see ‹› here')).toBe('\n```diff\n- a\n  b\n+ c\n```\n');
});

it('knows whether a fence is open', () => {
  const open = ['```', 'a\n```js\nb', '```a b', '~~~\na', '````\n```\na', '- a\n  ```\n  b', '> ```\n> a'];
  expect(open.filter((text) => !hasOpenFence(text))).toEqual([]);
  expect(['a ```', '```a```', '```\na\n```', '```\na```', '````\n```\n````'].filter(hasOpenFence)).toEqual(
    [],
  );
});
