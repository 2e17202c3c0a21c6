import { expect, it } from 'vitest';
import type { ChatClient } from '../../client/chat-client.js';
import { Editor } from '../input/editor.js';
import { MentionCompletion } from './mention-completion.js';
import type { OpenConversation } from './open-conversation.js';

function start(names: readonly string[], { memberCount = 5, speakers = [] as readonly string[] } = {}) {
  const editor = new Editor();
  const group = { role: 'member', memberCount };
  const messages = speakers.map((sender) => ({ senderId: sender, sender, senderDeleted: false }));
  const timeline = { getSnapshot: () => ({ messages }) };
  const draft = { edited: () => undefined };
  const open = { editor, group, mayBeGroup: true, timeline, names: { conversationId: 'g' }, draft };
  const items = names.map((username) => ({ username, accountId: username, deleted: false }));
  const found = [
    { handle: 'Open', title: '' },
    { handle: 'ops', title: '' },
    { handle: 'late', title: 'Shift 3' },
  ];
  const groups = {
    listMembers: async () => Promise.resolve({ items, nextPageToken: '' }),
    list: async () => Promise.resolve({ items: found, nextPageToken: '' }),
  };
  const said: string[] = [];
  const completion = new MentionCompletion({
    teams: { list: async () => Promise.resolve([]) },
    client: { groups } as unknown as ChatClient,
    accountId: 'ann',
    people: { of: () => undefined, with: async (asked) => asked },
    ownGroups: () => ['ops', 'night'].map((handle) => ({ handle, title: '' })),
    redraw: () => undefined,
    say: (text) => said.push(text),
  });
  const tab = async () => {
    const isUsed = completion.complete(open as unknown as OpenConversation);
    await new Promise(setImmediate);
    return isUsed;
  };
  return { editor, tab, said, completion };
}

it('inserts a name, then the next one', async () => {
  const { editor, tab } = start(['ann', 'bea', 'ben']);
  editor.set('hi @be');
  expect(await tab()).toBe(true);
  expect(editor.text).toBe('hi @bea ');
  await tab();
  expect(editor.text).toBe('hi @ben ');
  editor.insert('x');
  expect(await tab()).toBe(false);
  expect(editor.text).toBe('hi @ben x');
});

it('begins with who wrote last, and leaves out who has the name of several', async () => {
  const { editor, tab } = start(['all', 'bea', 'ben'], { speakers: ['ben', 'cleo'] });
  const names: string[] = [];
  editor.set('@');
  for (let i = 0; i < 5; i += 1) {
    await tab();
    names.push(editor.text.trim());
  }
  expect(names).toEqual(['@cleo', '@ben', '@bea', '@all', '@here']);
});

it('completes what was typed before the names arrived', async () => {
  const { editor, tab } = start(['ben']);
  editor.set('@b');
  const done = tab();
  editor.insert(' hello');
  await done;
  expect([editor.text, editor.cursor]).toEqual(['@ben hello', 10]);
});

it('offers @all to those who may call all', async () => {
  const [small, large] = [start([]), start([], { memberCount: 101 })];
  for (const { editor, tab } of [small, large]) {
    editor.set('@al');
    await tab();
  }
  expect([small.editor.text, large.editor.text]).toEqual(['@all ', '@al']);
  expect(large.said).toHaveLength(1);
});

it('completes names of groups, the own ones first', async () => {
  const { editor, tab } = start([]);
  editor.set('see #o');
  await tab();
  expect(editor.text).toBe('see #ops ');
  await tab();
  expect(editor.text).toBe('see #Open ');
});

it('has Enter wait for the name', async () => {
  const { editor, tab, completion } = start(['ben']);
  const sent: string[] = [];
  const enter = () => completion.afterwards(() => sent.push(editor.text));
  editor.set('@b');
  const done = tab();
  enter();
  expect(sent).toEqual([]);
  await done;
  expect(sent).toEqual(['@ben ']);
  enter();
  expect(sent).toHaveLength(2);
});

it('is settled once Enter no longer waits for a name', async () => {
  const { editor, tab, completion } = start(['ben']);
  const sent: string[] = [];
  editor.set('@b');
  void tab();
  completion.afterwards(() => sent.push(editor.text));
  await completion.settled();
  expect(sent).toEqual(['@ben ']);
});

it('sends nothing when there is no such name', async () => {
  const { editor, tab, completion, said } = start([]);
  editor.set('@x');
  const done = tab();
  completion.afterwards(() => said.push('sent'));
  await done;
  expect(said).toEqual(['No member name starts with "x".']);
});
