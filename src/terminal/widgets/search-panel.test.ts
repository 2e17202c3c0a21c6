import { Code } from '@connectrpc/connect';
import { expect, it, onTestFinished, vi } from 'vitest';
import { eventually } from '../../../harness/deadline.js';
import { ClientError } from '../../client/client-error.js';
import { wildcard } from '../../client/input/wildcard.js';
import { SearchPanel, patternOf } from './search-panel.js';

it('asks for names that begin with what was typed, unless it has a wildcard', () => {
  expect(['', ' be ', 'b?n', '*en', '#op', '@be'].map(patternOf)).toEqual([
    '*',
    'be*',
    'b?n',
    '*en',
    'op*',
    'be*',
  ]);
});

it('stays with what an arrow key has chosen before the answer', async () => {
  const answered: string[] = [];
  const chosen: string[] = [];
  const host = { redraw: () => undefined, close: () => undefined, back: () => undefined };
  const panel = new SearchPanel<string>(host, {
    title: '',
    hints: [],
    label: '',
    nothing: '',
    load: async ({ pattern }) => {
      const items = ['ann', 'bea', 'ben', 'bob'].filter((name) => wildcard(pattern, name));
      setImmediate(() => answered.push(pattern));
      return Promise.resolve({ items, nextPageToken: '' });
    },
    nameOf: (name) => name,
    choose: (name) => void chosen.push(name),
  });
  const press = (name: 'down' | 'enter') =>
    panel.onKey({ type: 'key', name, ctrl: false, alt: false, shift: false });
  await eventually('all are found', () => answered.length === 1);
  panel.onKey({ type: 'text', text: 'b' });
  press('down');
  await eventually('some are found', () => answered.length === 2);
  press('enter');
  expect(chosen).toEqual(['ben']);
});

it('asks again once a server may answer', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const host = { redraw: () => undefined, close: () => undefined, back: () => undefined };
  let isUp = false;
  const panel = new SearchPanel<string>(host, {
    title: '',
    hints: [],
    label: '',
    nothing: '',
    load: async () => {
      if (!isUp) throw new ClientError(Code.Unavailable, 'UNREACHABLE', 'No server can be reached.');
      return Promise.resolve({ items: ['ben'], nextPageToken: '' });
    },
    nameOf: (name) => name,
    choose: () => undefined,
  });
  const shown = () => panel.view(80, 10).rows.flatMap((spans) => spans.map(({ text }) => text.trim()));
  await vi.advanceTimersByTimeAsync(0);
  expect(shown()).toContain('No server can be reached.');
  isUp = true;
  await vi.advanceTimersByTimeAsync(2_000);
  expect(shown()).toContain('ben');
  expect(shown()).not.toContain('No server can be reached.');
});
