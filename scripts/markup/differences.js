/**
 * The differences of docs/user/formatting.md, each with a test for the examples that contain its construct.
 * @type {[string, (example: { markdown: string, html: string }) => boolean][]}
 */
export const differences = [
  [
    'HTML is text',
    ({ markdown, html }) => (markdown.match(/<[a-z/!?][^\s>]*/gi) ?? []).some((tag) => html.includes(tag)),
  ],
  ['only http, https and mailto are linked', ({ html }) => /(?:href|src)="(?!https?:|mailto:)/i.test(html)],
  ['a picture is a link', ({ html }) => /<a [^>]*><img/.test(html)],
  [
    'a definition that no link uses is shown',
    ({ markdown, html }) =>
      [...markdown.matchAll(/\]:\s+(https:[\w/.]+)/g)].some(([, address]) => !html.includes(address)),
  ],
  [
    'bare addresses are links, as on GitHub',
    ({ html }) => /https?:\/\/|\w@\w+\./.test(html.replace(/<(a|code)\b[^]*?<\/\1>|<img[^>]*>/g, '')),
  ],
  [
    'rare entities and control characters stay as typed',
    ({ markdown }) => /&(?:[A-Z]\w+|#[12]?\d);/.test(markdown),
  ],
  [
    'signs around no words stay as typed',
    ({ html }) => /<(h\d|em|strong|code)\b[^>]*>[\s*_-]*<\/\1>/.test(html),
  ],
  ['words beside a fence are not hidden', ({ markdown }) => /^(?:`{3,}|~{3,}) +\w+[^\w\n]/m.test(markdown)],
  ['single signs work only at the edges of words', ({ html }) => /[\w\\-]<em>|<\/em>\w/.test(html)],
  [
    'single signs pair only within a line',
    ({ markdown, html }) => /<em>(?:(?!<\/em>).)*\n/.test(html) || /^`[^`]+\n[^`]+`$/m.test(markdown),
  ],
  [
    'an underline has three signs, below one line',
    ({ markdown, html }) => /<h[12]>[^<]*\n/.test(html) || /\w\n[=-]{1,2}\n/.test(markdown),
  ],
  [
    'a line without > or indentation ends a quote or list',
    ({ markdown }) => /^ *(?:>|\d\. ).*\w\n\w|^>.*>.*\w\n> \w/m.test(markdown),
  ],
  ['two spaces nest an item', ({ markdown }) => /^\d+[.)] .*\n+ {2,3}(?:-|\d\.) /m.test(markdown)],
  ['lines with - and + keep their signs', ({ markdown }) => /^- .*\n\+ /m.test(markdown)],
  [
    'a tab is never split into spaces',
    ({ markdown, html }) => markdown.includes('\t\t') && html.includes('<code>  '),
  ],
];
