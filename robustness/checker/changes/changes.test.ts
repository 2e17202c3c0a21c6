import { describe, expect, it } from 'vitest';
import type { SeenState } from '../../history/change-record.js';
import { Story } from '../story.js';

const conversation = 'd';
const place = { conversation, seq: 1 };

/** Message 1 from Ann, with this text. */
function state(text = 'first', more: Partial<SeenState> = {}): SeenState {
  return {
    ...place,
    senderId: 'ann',
    clientMessageId: 'm1',
    text,
    deleted: text === '',
    replyTo: 0,
    pinned: false,
    reactions: [],
    ...more,
  };
}

const thumb = (count: number, own = false) => ({ reactions: [{ emoji: '👍', count, own }] });

/** Ann has sent message 1 at time 1. Each method adds one later call. */
class ChangeStory extends Story {
  constructor() {
    super();
    const post = { op: 'post' as const, to: 'ben', text: 'first', clientMessageId: 'm1', replyTo: 0 };
    this.call('ann', 1, post, { states: [state()] });
  }

  edit(
    at: number | readonly [number, number],
    text: string,
    more: { who?: string; seen?: string } = {},
  ): this {
    const { who = 'ann', seen = text } = more;
    return this.call(who, at, { op: 'edit', ...place, text, editId: text }, { states: [state(seen)] });
  }

  react(who: string, at: number | readonly [number, number], remove = false): this {
    return this.call(who, at, { op: 'react', ...place, emoji: '👍', remove });
  }

  erase(at: number): this {
    return this.call('ann', at, { op: 'erase', ...place });
  }

  read(who: string, at: number, seen: SeenState, node = 0): this {
    const request = { op: 'readStates' as const, conversation, after: 0, size: 20 };
    return this.call(who, at, request, { states: [seen], more: false }, { node });
  }

  versions(at: number, texts: readonly string[]): this {
    return this.call('ben', at, { op: 'listVersions', ...place }, { texts });
  }
}

const story = () => new ChangeStory();

describe('the checker of messages that change', () => {
  it('finds nothing where all is well', () => {
    const told = story()
      .edit([3, 6], 'one', { seen: 'two' })
      .edit([3, 5], 'two')
      .edit([7, Infinity], 'never')
      .edit([7, Infinity], 'late')
      .read('ben', 8, state('two'))
      .read('ben', 9, state('late'))
      .versions(10, ['first', 'one', 'two', 'late'])
      .react('ann', 11)
      .react('ann', 12)
      .react('ben', [13, Infinity])
      .read('ben', 14, state('late', thumb(1)))
      .read('ben', 15, state('late', thumb(2, true)))
      .react('ann', 16, true)
      .call('ann', 17, { op: 'listReactions', ...place, emoji: '👍' }, { people: ['ben'] })
      .call('ann', 18, { op: 'pin', ...place, remove: false })
      .call(
        'ben',
        19,
        { op: 'listPinned', conversation },
        { states: [state('late', { ...thumb(1, true), pinned: true })] },
      )
      .erase(20)
      .read('ben', 21, state(''));
    expect(told.found).toEqual([]);
  });

  it('finds an edit that is lost, done again, overtaken or invented', () => {
    const two = () => story().edit(3, 'one').edit(5, 'two');
    expect(two().read('ben', 7, state('one')).found).toEqual(['G6 change-order']);
    expect(two().edit(7, 'one').found).toEqual(['G6 change-order']);
    expect(two().versions(7, ['first', 'two']).found).toEqual(['G1 edit-lost']);
    expect(two().versions(7, ['first', 'two', 'one']).found).toEqual(['G4 edit-reordered']);
    expect(two().versions(7, ['first', 'one', 'two', 'one']).found).toContain('G3 edit-doubled');
    const refused = { outcome: 'refused' as const, reason: 'STORE_UNAVAILABLE' };
    const never = two().call('ann', 7, { op: 'edit', ...place, text: 'three', editId: 'three' }, {}, refused);
    expect(never.read('ben', 8, state('three')).found).toEqual(['G9 change-invented']);
    expect(two().edit(7, 'three', { who: 'ben' }).found).toEqual(['G11 change-rights']);
  });

  it('finds a deletion that an edit undoes', () => {
    expect(story().erase(3).edit(5, 'one').found).toEqual(['G8 change-undone']);
    expect(story().edit([2, Infinity], 'one').erase(3).read('ben', 5, state('one')).found).toEqual([
      'G8 change-undone',
    ]);
    // If the outcome of the deletion is unknown, the first reader who sees it confirms it.
    const unsure = () =>
      story()
        .call('ann', [3, Infinity], { op: 'erase', ...place })
        .read('ben', 5, state());
    expect(unsure().read('ben', 7, state('')).found).toEqual([]);
    expect(unsure().read('ben', 7, state('')).read('ann', 9, state()).found).toEqual(['G8 change-undone']);
    expect(story().read('ben', 5, state('')).found).toEqual(['G9 change-invented']);
  });

  it('finds a reaction that is counted twice, lost, or come back', () => {
    const both = () => story().react('ann', 3).react('ann', 4).react('ben', 5);
    expect(both().read('ben', 7, state('first', thumb(3, true))).found).toEqual(['G3 reaction-doubled']);
    expect(both().read('ben', 7, state('first', thumb(1, true))).found).toEqual(['G1 reaction-lost']);
    expect(both().read('ben', 7, state('first', thumb(2))).found).toEqual(['G6 reaction']);
    const back = both().react('ann', 7, true).react('ben', 7, true);
    expect(back.read('cleo', 9, state('first', thumb(1))).found).toEqual(['G3 reaction-doubled']);
    const list = { op: 'listReactions' as const, ...place, emoji: '👍' };
    expect(back.call('cleo', 9, list, { people: ['ben'] }).found).toContain('G6 reaction');
  });

  it('finds pins that are not shown, and changes that are not told', () => {
    const pinned = () => story().call('ann', 3, { op: 'pin', ...place, remove: false });
    expect(pinned().read('ben', 5, state()).found).toEqual(['G6 pin']);
    expect(pinned().call('ben', 5, { op: 'listPinned', conversation }, { states: [] }).found).toEqual([
      'G6 pin',
    ]);
    const asked = (states: readonly SeenState[]) =>
      story()
        .call('ben', 2, { op: 'listChanges', conversation }, { next: 0, more: false })
        .edit(3, 'one')
        .call('ben', 5, { op: 'listChanges', conversation, after: 0 }, { states, next: 1, more: false });
    expect(asked([state('one')]).found).toEqual([]);
    expect(asked([]).found).toEqual(['G6 change-missing']);
  });

  it('wants the same in the end through every node, and for who follows', () => {
    const ended = (first: SeenState, second: SeenState, copy: SeenState = first) =>
      story()
        .edit(3, 'one')
        .stream('ben', 2, [[4, { kind: 'state', state: copy }]], { about: 'changes', end: 11 })
        .note(10, 'final reads')
        .read('ben', 12, first)
        .read('ben', 14, second, 1)
        .note(16, 'end').found;
    expect(ended(state('one'), state('one'))).toEqual([]);
    expect(ended(state('one'), state('one', { pinned: true }))).toContain('G6 change-differs');
    expect(ended(state('one'), state('one'), state())).toEqual(['G5 copy']);
  });

  it('lets no text come with a stream that was asked for after its deletion', () => {
    const told = (start: number) =>
      story()
        .erase(3)
        .stream('ben', start, [[8, { kind: 'state', state: state() }]], { about: 'changes' }).found;
    expect(told(2)).toEqual([]);
    expect(told(5)).toEqual(['G8 change-undone']);
  });
});
