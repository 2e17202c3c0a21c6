import { expect, it } from 'vitest';
import type { Formatting } from '../../../../src/client/markup/toggle-format.js';
import { formatChange, withLink, type FormatTool } from './format-change.js';

/** `|` marks the cursor, or both ends of the selection. */
function selected(marked: string) {
  const from = marked.indexOf('|');
  return { text: marked.replaceAll('|', ''), from, to: Math.max(from, marked.lastIndexOf('|') - 1) };
}

function after(marked: string, change: Formatting | undefined): string {
  if (!change) return marked;
  const before = selected(marked).text;
  const text = before.slice(0, change.from) + change.text + before.slice(change.to);
  const { from, to } = change.selected;
  return `${text.slice(0, from)}|${from < to ? `${text.slice(from, to)}|` : ''}${text.slice(to)}`;
}

const toggled = (tool: FormatTool, marked: string) => after(marked, formatChange(tool, selected(marked)));

it.each<[FormatTool, string, string]>([
  ['bold', 'a |', 'a *|*'],
  ['italic', '|soon|', '_|soon|_'],
  ['bullets', '|', '- |'],
  ['numbers', 'a\nmi|lk', 'a\n1. mi|lk'],
  ['quote', 'said|', '> said|'],
  ['block', '|', '```\n|\n```'],
])('turns %s on and off again in %j', (tool, off, on) => {
  expect(toggled(tool, off)).toBe(on);
  expect(toggled(tool, on)).toBe(off);
});

it.each<[FormatTool, string, string]>([
  ['bold', '*done|*', '*done*|'],
  ['bold', '*do|ne*', 'do|ne'],
  ['bold', '```\na|\n```', '```\na|\n```'],
  ['numbers', '- |', '1. |'],
  ['block', 'see|', 'see\n```\n|\n```'],
  ['link', 'a [pl|an](https://a.example) b', 'a |plan| b'],
])('applies %s to %j', (tool, before, expected) => {
  expect(toggled(tool, before)).toBe(expected);
});

it('links the selected words without their spaces', () => {
  const marked = 'the| plan |is';
  const change = withLink(selected(marked), 'plan', 'https://a.example');
  expect(after(marked, change)).toBe('the [plan](https://a.example)| is');
});
