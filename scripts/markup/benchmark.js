// The processor time for hostile texts of the largest size and of ten times that, against prose. After `npm run setup`:
//   node scripts/markup/benchmark.js
import { parseMarkup } from '../../dist/model/markup/parse-markup.js';

const prose =
  'We moved the *release* to Friday, @ann: see https://chat.example/plan and run `make` before lunch.\n\n';
const units = [
  ...[
    '- ',
    '> ',
    '>',
    '1. ',
    '> - ',
    '- a\n',
    '-\n',
    '>\n\n',
    '>>>>>>>>a\n\n',
    '- - - - - - - - a\n',
    '# a\n',
    'a\n\n',
    '\n',
    ' ',
    '\t',
  ],
  ...[
    '*',
    '*a ',
    'a* ',
    '*a* ',
    '**a _b ',
    '[',
    ']',
    '![',
    '[a](',
    '[a](http://a(',
    '[a.com](http://b) ',
    '[a]',
    '[a]: http://a\n',
  ],
  ...[
    '`',
    '\\``',
    '`a` ',
    '```a',
    '```\n',
    '``` ',
    '~~~ ',
    '\\',
    '\\_a',
    '&amp;',
    '<',
    '@a ',
    'a@b.cd ',
    'http://a/_ ',
    'a.',
    'a',
  ],
  ...['|', '|a|b|\n', '|*a*|`b`|\n', 'a\tb\n', '@@ -1,9 +1 @@\n\n', 'a\n', '\r'],
];
const frames = [
  ['', ''],
  ['[a]: http://a\n\n> [', '](http://b)'],
  ['[a]: b "\n', ''],
  ['- - - - - - - - ```\n', 'x\n```'],
  ['a ```', 'x y```'],
];
const filled = (unit, size) => unit.repeat(size / unit.length);
const shapes = [
  ...frames.flatMap(([start, end]) => units.map((unit) => (size) => start + filled(unit, size) + end)),
  ...[
    ['**a ', 'b** '],
    ['[', 'a* '],
    ['![', '](http://a)'],
    ['[', ']'],
    ['[', ' ]'],
    [' ', '```a'],
  ].map(
    ([open, close]) =>
      (size) =>
        filled(open, size / 2) + filled(close, size / 2),
  ),
];

/** The fastest of some runs, in milliseconds. */
function timeOf(text, runs) {
  const times = Array.from({ length: runs }, () => {
    const start = process.cpuUsage();
    parseMarkup(text);
    const { user, system } = process.cpuUsage(start);
    return (user + system) / 1_000;
  });
  return Math.min(...times);
}

const size = 16 * 1_024;
const [small, large] = [timeOf(filled(prose, size), 50), timeOf(filled(prose, 10 * size), 5)];
const against = (time, baseline) => `${time.toFixed(0)} ms (${(time / baseline).toFixed(0)} × prose)`;
console.log(
  `prose: ${small.toFixed(1)} ms for 16 KiB, ${large.toFixed(1)} ms for 160 KiB. The slowest of ${shapes.length} shapes:`,
);
const results = shapes.map((shape) => ({ shape, time: timeOf(shape(size), 3) }));
for (const { shape, time } of results.sort((one, other) => other.time - one.time).slice(0, 12))
  console.log(JSON.stringify(shape(20)), against(time, small), against(timeOf(shape(10 * size), 1), large));
