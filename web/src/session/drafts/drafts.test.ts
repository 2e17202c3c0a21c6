import { expect, it, vi } from 'vitest';
import { renameWithUrgency, urgencyName } from './draft-urgency.js';
import { Drafts } from './drafts.js';

class Kept {
  readonly items = new Map<string, string>();
  getItem = (key: string) => this.items.get(key) ?? null;
  setItem = (key: string, value: string) => void this.items.set(key, value);
  removeItem = (key: string) => void this.items.delete(key);
  key = (index: number) => [...this.items.keys()][index] ?? null;

  get length(): number {
    return this.items.size;
  }
}

it('keeps a draft for each conversation, of each account, and tells of changes', () => {
  const kept = new Kept();
  const [ann, ben] = [new Drafts('ann', kept), new Drafts('ben', kept)];
  let told = 0;
  ann.subscribe(() => (told += 1));
  ann.set('cleo', 'hel');
  ann.set('cleo', 'hel');
  ben.set('cleo', 'other');
  expect([ann.get('cleo'), ann.get('dan'), told]).toEqual(['hel', '', 1]);
  expect(new Drafts('ann', kept).get('cleo')).toBe('hel');
  ann.set('cleo', '');
  expect(ann.get('cleo')).toBe('');
  ann.set('dan', 'x');
  ann.clear();
  expect([...kept.items.values()]).toEqual(['other']);
});

/** What the test lets succeed or fail. */
function sending() {
  const calls: { readonly text: string; readonly keep: () => void; readonly fail: () => void }[] = [];
  const send = (text: string) =>
    new Promise<void>((resolve, reject) => {
      calls.push({ text, keep: resolve, fail: () => reject(new Error('full')) });
    });
  return { calls, send };
}

it('keeps what is sent until it is kept elsewhere, and shows it no more', async () => {
  const kept = new Kept();
  const drafts = new Drafts('ann', kept);
  const next = () => new Drafts('ann', kept).get('ben');
  const { calls, send } = sending();
  drafts.set('ben', 'one');
  const first = drafts.send('ben', send);
  expect([drafts.get('ben'), next()]).toEqual(['', 'one']);
  drafts.set('ben', 'two');
  const second = drafts.send('ben', send);
  drafts.set('ben', 'thr');
  expect(calls.map(({ text }) => text)).toEqual(['one', 'two']);
  expect([drafts.get('ben'), next()]).toEqual(['thr', 'one\ntwo\nthr']);
  calls[0]?.keep();
  await first;
  expect([drafts.get('ben'), next()]).toEqual(['thr', 'two\nthr']);
  calls[1]?.keep();
  await second;
  drafts.set('ben', '');
  expect([next(), kept.items.size]).toEqual(['', 0]);
});

it('puts what could not be kept before what was written since', async () => {
  const kept = new Kept();
  const drafts = new Drafts('ann', kept);
  const { calls, send } = sending();
  drafts.set('ben', 'same');
  const first = drafts.send('ben', send);
  drafts.set('ben', 'same');
  calls[0]?.fail();
  await expect(first).rejects.toThrow('full');
  expect(drafts.get('ben')).toBe('same\nsame');
  // Also where the browser keeps nothing at all.
  kept.setItem = () => undefined;
  const second = drafts.send('ben', send);
  expect(drafts.get('ben')).toBe('');
  calls[1]?.fail();
  await expect(second).rejects.toThrow('full');
  expect(drafts.get('ben')).toBe('same\nsame');
});

it('goes on under another name, also while something is being sent', async () => {
  const kept = new Kept();
  const drafts = new Drafts('ann', kept);
  const { calls, send } = sending();
  drafts.set('ben', 'first');
  const first = drafts.send('ben', send);
  drafts.set('ben', 'next');
  drafts.rename('ben', 'id 1');
  expect([drafts.get('id 1'), drafts.get('ben')]).toEqual(['next', 'next']);
  expect([...kept.items.values()]).toEqual(['first\nnext']);
  calls[0]?.fail();
  await expect(first).rejects.toThrow('full');
  expect(drafts.get('id 1')).toBe('first\nnext');
  drafts.rename('ben', 'id 1');
  expect(new Drafts('ann', kept).get('id 1')).toBe('first\nnext');
  expect(new Drafts('ann', kept).get('ben')).toBe('');
});

it('goes on in one tab with what was typed in another', async () => {
  const kept = new Kept();
  const [one, two] = [new Drafts('ann', kept), new Drafts('ann', kept)];
  const heard = vi.fn();
  two.subscribe(heard);
  two.set('ben', 'h');
  one.set('ben', 'hello');
  two.changedElsewhere('holdfast/draft/ann/ben');
  expect(two.get('ben')).toBe('hello');
  expect(heard).toHaveBeenCalledTimes(2);
  two.changedElsewhere('holdfast/servers');
  expect(heard).toHaveBeenCalledTimes(2);
  // What is being sent does not come back into the field.
  const { calls, send } = sending();
  const first = two.send('ben', send);
  one.set('ben', 'hello there');
  two.changedElsewhere('holdfast/draft/ann/ben');
  expect(two.get('ben')).toBe('');
  calls[0]?.fail();
  await expect(first).rejects.toThrow('full');
  expect(two.get('ben')).toBe('hello');
  kept.items.clear();
  two.changedElsewhere(undefined);
  expect(two.get('ben')).toBe('');
});

it.each([
  ['not that of a deleted text', { text: '', urgency: 'any' }, '', ''],
  ['that of the stored text', { text: 'Fire', urgency: 'any' }, '', 'any'],
  ['its own', { text: 'Fire', urgency: 'any' }, 'each', 'each'],
])(
  'decides the urgency of what is typed before the conversation is known: %s',
  (_, stored, typed, joined) => {
    const drafts = new Drafts('ann', new Kept());
    drafts.set('id 1', stored.text);
    drafts.set(urgencyName('id 1'), stored.urgency);
    drafts.set('kim', 'Lunch?');
    drafts.set(urgencyName('kim'), typed);
    for (let opened = 0; opened < 2; opened += 1) {
      renameWithUrgency(drafts, 'kim', 'id 1');
      expect(drafts.get(urgencyName('id 1'))).toBe(joined);
    }
  },
);

it('stores the drafts of an encrypted conversation under marked names', () => {
  const kept = new Kept();
  const names = ['id ge2ee-c-1', 'edit 4 ge2ee-c-1'];
  for (const name of names) new Drafts('ann', kept).set(name, 'secret');
  expect([...kept.items.keys()].join()).not.toMatch(/ann\/(id|edit) /);
  const later = new Drafts('ann', kept);
  expect([later.names(), later.get('id ge2ee-c-1')]).toEqual([names, 'secret']);
  later.clear();
  expect(kept.length).toBe(0);
});
