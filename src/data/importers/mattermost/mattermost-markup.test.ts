import { expect, it } from 'vitest';
import { fromMattermostMarkup } from './mattermost-markup.js';

const names = {
  person: (name: string) => (name === 'ann' ? 'ann-2' : undefined),
  group: (name: string) => (name === 'ops' ? 'ops-2' : undefined),
  emoji: (name: string) => (name === 'wave' ? '👋' : undefined),
};

it.each([
  ['*italic* **bold** ~~ops~~ 2*3*4 src/*.ts a/*.js', '_italic_ **bold** ~~ops~~ 2*3*4 src/*.ts a/*.js'],
  ['npm i @ann/utils', 'npm i @ann/utils'],
  ['* one\n* two', '* one\n* two'],
  ['## Plan \n#tag', '## Plan \n#tag'],
  ['- [x] *@ann*\n\n~~~\n*a* @ann\n~~~', '- [x] _@ann-2_\n\n~~~\n*a* @ann\n~~~'],
  [
    '[a](https://a.example/b_(c)) ![](https://a.example) [x](javascript:y)',
    '[a](https://a.example/b_(c)) ![](https://a.example) [x](javascript:y)',
  ],
  ['@Ann. @ben @channel ann@ann.example', '@ann-2. @ben @all ann@ann.example'],
  ['~ops ~5 https://a.example/~ops :wave: :ours:', '#ops-2 ~5 https://a.example/~ops 👋 :ours:'],
  ['`@ann *a*` ```\n# ~ops :wave:\n```', '`@ann *a*` ```\n# ~ops :wave:\n```'],
])('turns %j into %j', (text, expected) => {
  expect(fromMattermostMarkup(text, names)).toBe(expected);
});
