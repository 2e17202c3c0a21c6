import { expect, it } from 'vitest';
import { hasFormat, withFormatToggled, type Format, type Selected } from './toggle-format.js';

/** `[` and `]` stand around what is selected. */
function selectedIn(marked: string): Selected {
  return { text: marked.replace(/[[\]]/g, ''), from: marked.indexOf('['), to: marked.indexOf(']') - 1 };
}

function after(format: Format, marked: string): string {
  const before = selectedIn(marked);
  const change = withFormatToggled(format, before);
  if (!change) return marked;
  const text = before.text.slice(0, change.from) + change.text + before.text.slice(change.to);
  const { from, to } = change.selected;
  return `${text.slice(0, from)}[${text.slice(from, to)}]${text.slice(to)}`;
}

it.each<[Format, string, string]>([
  ['bold', 'a [word] b', 'a *[word]* b'],
  ['italic', '*[word]*', '*_[word]_*'],
  ['strike', '[one\n\ntwo]', '~[one~\n\n~two]~'],
  ['bold', 'un[believ]able', '*un[believ]able*'],
  ['bold', '- [one\n- two]', '- *[one*\n- *two]*'],
  ['bold', '`a [b] c`', '*`a [b] c`*'],
  ['bold', '## [Title]', '## *[Title]*'],
  ['bold', '[a\n## b]', '*[a*\n## *b]*'],
  ['code', 'run [ls] now', 'run `[ls]` now'],
  ['block', 'see\n[a\n  b]', 'see\n```\n[a\n  b]\n```'],
  ['quote', 'o[ne\ntw]o\nthree', '> o[ne\n> tw]o\nthree'],
  ['bullets', '[one\ntwo]', '- [one\n- two]'],
  ['numbers', '[one\ntwo]', '1. [one\n2. two]'],
])('adds and removes %s in %j', (format, plain, formatted) => {
  expect(hasFormat(format, selectedIn(plain))).toBe(false);
  expect(after(format, plain)).toBe(formatted);
  expect(hasFormat(format, selectedIn(formatted))).toBe(true);
  expect(after(format, formatted)).toBe(plain);
});

it.each<[Format, string, string]>([
  ['bold', '[**word**]', '[word]'],
  ['bold', '[_*word*_]', '[_word_]'],
  ['bold', 'a[ word ]b', 'a *[word]* b'],
  ['bold', '[one *two* three]', '*[one two three]*'],
  ['bold', '[*one* two]', '*[one two]*'],
  ['italic', '*one [two* three]', '_*one [two* three]_'],
  ['numbers', '- [one\n  - two]', '1. [one\n  2. two]'],
  ['block', 'run [ls] now', 'run \n```\n[ls]\n```\n now'],
  ['block', '```sh\n[ls]\n```\nthen', '[ls]\nthen'],
  ['bold', '```\n[ls]\n```', '```\n[ls]\n```'],
])('toggles %s in %j', (format, before, expected) => {
  expect(after(format, before)).toBe(expected);
});

it.each<[Format, string, string]>([
  ['bold', '[a\n```\nb\n```\nc]', '*[a*\n```\nb\n```\n*c]*'],
  ['bold', '[a ```b``` c]', '*[a* ```b``` *c]*'],
  ['quote', '[a\n```\nb\n```\nc]', '> [a\n```\nb\n```\n> c]'],
  ['numbers', '[a\nb\n| c | d |\n| e | f |]', '1. [a\n2. b\n| c | d |\n| e | f |]'],
  ['bold', '[| a | b |\n|---|---|\n| c | |]', '[| *a* | *b* |\n|---|---|\n| *c* | |]'],
  ['italic', '|a|b|\n|[c]|d|', '|a|b|\n|_[c]_|d|'],
  ['code', '[a\tb\nc\td]', '`[a`\t`b`\n`c`\t`d]`'],
  ['bold', '[a\n---\nb]', '*[a*\n---\n*b]*'],
  ['bold', 'see https://chat.[example]/a now', 'see *https://chat.[example]/a* now'],
  ['code', 'https://chat.example/[a]', '`https://chat.example/[a]`'],
  ['bold', '<https://[chat].example>', '*<https://[chat].example>*'],
  ['bold', 'hi @[ann].', 'hi *@[ann]*.'],
  ['italic', '@[ann]-marie', '_@[ann]-marie_'],
  ['bold', '#[crew]-two', '*#[crew]-two*'],
  ['bold', 'a well-[known] b', 'a *well-[known]* b'],
  ['strike', 'src/[main].ts', '~src/[main].ts~'],
  ['bold', 'বাং[লা]', '*বাং[লা]*'],
  ['bold', '你[好]吗', '你*[好]*吗'],
])('puts the signs of %s where they work, and damages nothing, in %j', (format, plain, formatted) => {
  expect(after(format, plain)).toBe(formatted);
  expect(after(format, formatted)).toBe(plain);
});

it.each<[Format, string, string]>([
  ['bold', 'a [+] b', 'a [+] b'],
  ['bullets', '| [a] | b |\n| c | d |', '| [a] | b |\n| c | d |'],
  ['block', '[a\n```sh\nb\n```\nc]', '```\n[a\nb\nc]\n```'],
  ['block', '| [a] | b |\n| c | d |', '```\n| [a] | b |\n| c | d |\n```'],
])('adds no signs of %s that would be shown, in %j', (format, before, expected) => {
  expect(after(format, before)).toBe(expected);
});
