import { Readable } from 'node:stream';
import { toJsonString } from '@bufbuild/protobuf';
import { createClient } from '@connectrpc/connect';
import { createGrpcTransport, Http2SessionManager } from '@connectrpc/connect-node';
import { describe, expect, it, onTestFinished } from 'vitest';
import { MessageService, SubscribeResponseSchema } from '../../src/api/holdfast/v1/message_pb.js';
import { FileService } from '../../src/api/holdfast/v1/file_pb.js';
import { routes } from '../../src/server/routes.js';
import { signUp } from '../testkit/client/chat-user.js';
import { Receiver } from '../testkit/domain/bots.js';
import { methodsOfScopes } from '../testkit/server/expected-access.js';
import { startServer } from '../testkit/server/running-server.js';

// Every text outside the bot's home group contains "secret". A token of reach all shows that the requests are right.

const kinds = [1, 2];
const buttons = [{ id: 'go', label: 'Go' }];
const methods = routes
  .map(({ method }) => method)
  .filter(({ name, parent }) => methodsOfScopes.manage.has(name) && !parent.typeName.includes('internal'));

/** The first text with this name in an answer. */
const field = (answer: string, name: string): string =>
  new RegExp(`"${name}":"(.*?)"`).exec(answer)?.[1] ?? '';

function userOf({ address, webAddress }: Awaited<ReturnType<typeof startServer>>, token: string) {
  const headers = { authorization: `Bearer ${token}` };
  const baseUrl = `http://${address}`;
  const sessionManager = new Http2SessionManager(baseUrl);
  onTestFinished(() => sessionManager.abort());
  const transport = createGrpcTransport({ baseUrl, sessionManager });
  const http = async (method: string, path: string, body: string | null = null) => {
    const all = { ...headers, 'content-type': 'application/json' };
    const response = await fetch(webAddress + path, { method, body, headers: all });
    return `${response.status} ${await response.text()}`;
  };
  const ask = async (name: string, request: object = {}) => {
    const method = [...methods, ...routes.map((one) => one.method)].find((one) => one.name === name);
    const known = Object.entries(request).filter(([key]) => method?.input.field[key]);
    return http('POST', `/${method?.parent.typeName}/${name}`, JSON.stringify(Object.fromEntries(known)));
  };
  const ok = async (name: string, request: object = {}) => {
    const answer = await ask(name, request);
    expect(`${name} ${answer}`).toMatch(/^\w+ 200 /);
    return answer;
  };
  const say = async (to: object, text: string) => ok('SendMessage', { ...to, text, clientMessageId: text });
  /** Returns a function that reads on until a text has come, and returns all so far. */
  const listen = (cursors: Record<string, bigint> = {}) => {
    const stop = new AbortController();
    onTestFinished(() => stop.abort());
    const request = {
      cursors,
      kinds,
      changes: true,
      live: true,
      personal: true,
      readers: true,
      threads: true,
    };
    const stream = createClient(MessageService, transport).subscribe(request, {
      headers,
      signal: stop.signal,
    });
    const events = stream[Symbol.asyncIterator]();
    let seen = '';
    return async (text: string) => {
      while (!seen.includes(text)) {
        const next = await events.next();
        if (next.done) throw new Error('the stream has ended');
        seen += toJsonString(SubscribeResponseSchema, next.value);
      }
      return seen;
    };
  };
  return { token, headers, http, ask, ok, say, listen, files: createClient(FileService, transport) };
}

/** Ann's bot has a token, a stream and hooks. Then Ben adds it to his group and writes to it. */
async function start(kind: 'group' | 'direct') {
  const server = await startServer({ bots: { allowed_addresses: ['127.0.0.1'] } });
  const person = async (name: string) => userOf(server, (await signUp([server.address], name)).token);
  const [ann, ben, receiver] = [await person('ann'), await person('ben'), await Receiver.start()];
  const groupOf = async (owner: typeof ann, title: string, handle: string) => ({
    conversationId: field(await owner.ok('CreateGroup', { title, handle, clientGroupId: 'a' }), 'id'),
    name: 'cat',
  });
  const [home, group] = [await groupOf(ann, 'Home', 'home'), await groupOf(ben, 'secret plans', 'away')];
  await ann.ok('CreateBot', home);
  const tokenOf = async (more: object) =>
    userOf(
      server,
      field(await ann.ok('CreateBotToken', { ...home, scope: 'BOT_SCOPE_MANAGE', ...more }), 'token'),
    );
  const [old, wide] = [await tokenOf({}), await tokenOf({ reach: 'BOT_REACH_ALL' })];
  for (const hook of [{ events: [1, 2, 3, 4, 5], withBots: true }, { command: 'roll' }])
    await ann.ok('CreateHook', { ...home, url: receiver.url, ...hook });
  const live = old.listen();
  await live('heartbeat');

  await ann.ok('UpdateBot', { ...home, available: true });
  await ben.ok('AddBot', group);
  const moderator = { username: 'cat[bot]', role: 'MEMBER_ROLE_MODERATOR' };
  await ann.ok('SetRole', { ...home, ...moderator });
  await ben.ok('SetRole', { ...group, ...moderator });
  const first = await ben.say({ username: 'cat[bot]' }, 'secret-hello');
  const [accountId, directId] = [field(first, 'senderId'), field(first, 'conversationId')];
  const away = { conversationId: kind === 'group' ? group.conversationId : directId };
  const newFile = { name: 'secret.txt', size: 6, clientFileId: 'report' };
  const fileId = field(await wide.ok('CreateFile', newFile), 'id');
  await wide.http('PUT', `/files/${fileId}?offset=0`, 'secret');
  const seq = field(await wide.say({ ...away, fileIds: [fileId] }, 'secret-file'), 'seq');
  const asked = field(await wide.say({ ...away, content: { buttons: { buttons } } }, 'secret-ask'), 'seq');
  await ben.ok('PressButton', { ...away, seq: asked, buttonId: 'go', clientPressId: 'a' });
  await ben.ok('React', { ...away, seq, emoji: '👍' });
  await ben.ok('PinMessage', { ...away, seq });
  await ben.say({ ...away, threadSeq: kind === 'group' ? seq : 0 }, 'secret-answer');
  await ben.ok('SendMessage', { ...away, text: '/roll secret', clientMessageId: 'roll' });
  await wide.ok('EditMessage', { ...away, seq, text: 'secret edited', clientEditId: 'first' });
  await wide.ok('SetCommands', { commands: [{ name: 'roll', description: 'Rolls' }] });
  const reply = await wide.ok('PostEphemeral', {
    ...away,
    accountId,
    text: 'secret',
    clientReplyId: 'first',
  });
  const state = async () =>
    Promise.all([
      ...['GetConversation', 'ListMessages', 'ListPinned', 'ListCommands', 'ListEphemeral'].map(
        async (name) => ben.ok(name, away),
      ),
      ...['GetConversation', 'ListMessages', 'ListPresses'].map(async (name) => wide.ok(name, away)),
    ]);
  const hidden = new RegExp(['secret', group.conversationId, directId, fileId].join('|'));
  const place = { ...away, seq, fileId };
  return { ann, ben, old, wide, home, group, away, place, accountId, reply, live, receiver, state, hidden };
}

describe.each(['group', 'direct'] as const)("a bot's older token and a %s conversation", (kind) => {
  it('no method of its scope shows or changes anything', async () => {
    const { old, wide, home, place, accountId, reply, state, hidden } = await start(kind);
    const before = await state();
    const { seq } = place;
    const request = {
      ...place,
      place,
      kinds,
      accountId,
      accountIds: [accountId],
      seqs: [seq],
      threadSeq: seq,
      text: 'a',
      title: 'a',
      name: 'a',
      query: 'secret',
      emoji: '👍',
      usernames: ['ann'],

      clientMessageId: 'a',
      clientEditId: 'a',
      clientReplyId: 'a',
      clientGroupId: 'a',
      clientFileId: 'a',
      id: field(reply, 'id'),
      ids: [field(await wide.ok('ListPresses'), 'id')],
    };
    const outcomes: Record<string, string> = {};
    const naming = methods.filter(
      ({ input, methodKind }) =>
        methodKind === 'unary' &&
        input.fields.some(({ name }) => ['conversation_id', 'place'].includes(name)),
    );
    for (const method of methods) {
      const answer =
        method.methodKind === 'unary'
          ? await old.ask(method.name, method.name === 'GetAccount' ? { username: 'cat[bot]' } : request)
          : 'stream';
      expect(`${method.name} ${answer}`).not.toMatch(hidden);
      if (naming.includes(method)) expect(`${method.name} ${answer}`).toContain('CONVERSATION_NOT_FOUND');
      else outcomes[method.name] = field(answer, 'reason') || answer.replace(/ .*/s, '');
    }
    expect(methods).toHaveLength(methodsOfScopes.manage.size);
    // A new method that names no conversation must check the reach itself.
    expect(outcomes).toEqual({
      ListConversations: '200',
      ListUnread: '200',
      ListPresses: '200',
      ConfirmPresses: '200',

      GetStatus: '200',
      GetAccount: '200',
      GetProfiles: '200',
      GetPresence: '200',
      SignalPresence: '200',
      SetCommands: '200',
      DismissEphemeral: '200',
      ReplaceEphemeral: 'CONVERSATION_NOT_FOUND',
      CreateFile: '200',
      DeleteFile: 'FILE_NOT_FOUND',
      CreateGroup: 'BOT_REACH_DENIED',
      GetOnCall: 'SCHEDULE_NOT_FOUND',
      ListIncidents: '200',
      Subscribe: 'stream',
      Upload: 'stream',
      Download: 'stream',
    });
    for (const [name, other] of [
      ['GetConversation', { handle: 'away' }],
      ['GetConversation', { username: 'ben', unopened: true }],
      ['ListMessages', { username: 'ben' }],
      ['SendMessage', { username: 'ben', text: 'a', clientMessageId: 'b' }],
      [
        'SendMessage',
        { ...home, forwardConversationId: place.conversationId, forwardSeq: seq, clientMessageId: 'c' },
      ],
    ] as const)
      expect(await old.ask(name, other)).toMatch(/^40[34] /);
    expect(await state()).toEqual(before);
    for (const { name } of naming)
      expect(`${name} ${await wide.ask(name, request)}`).not.toMatch(/CONVERSATION_NOT_FOUND|BOT_TOO_FAST/);
  });

  it('lists and searches leave it out', async () => {
    const { old, wide, hidden } = await start(kind);
    const places = kind === 'group' ? ['in:#away', 'in:#"secret plans"'] : ['in:ben'];
    const lists = [
      'ListConversations',
      'ListUnread',
      'ListPresses',
      ...(kind === 'group' ? ['ListThreads'] : []),
    ];
    for (const [name, query] of [
      ...lists.map((list) => [list, ''] as const),
      ...['', 'from:ben', 'has:file', ...places].map((more) => ['SearchMessages', `secret ${more}`] as const),
    ]) {
      await expect.poll(async () => wide.ok(name, { kinds, query })).toMatch(hidden);
      expect(await old.ask(name, { kinds, query })).not.toMatch(hidden);
    }
  });

  it('its files stay closed, also those that the bot uploaded', async () => {
    const { old, wide, home, place, hidden } = await start(kind);
    const { fileId, conversationId, seq } = place;
    const path = `/files/${fileId}?conversation=${conversationId}&seq=${seq}`;
    for (const method of ['GET', 'HEAD'])
      for (const one of [
        path,
        `${path}&preview=small`,
        `/files/${fileId}`,
        path.replace(conversationId, home.conversationId),
      ])
        expect(await old.http(method, one)).toMatch(/^404 /);
    const download = async ({ files, headers }: typeof old) =>
      Readable.from(files.download({ place: { ...place, seq: BigInt(seq) } }, { headers })).toArray();
    await expect(download(old)).rejects.toThrow(/not_found/);
    expect(await download(wide)).not.toEqual([]);
    expect(await old.ok('CreateFile', { name: 'a', size: 6, clientFileId: 'report' })).not.toMatch(hidden);
    expect(await old.ask('SendMessage', { ...home, fileIds: [fileId], clientMessageId: 'a' })).toMatch(
      /^404 /,
    );
    expect(await old.http('PUT', `/files/${fileId}?offset=0`, 'a')).toMatch(/^404 /);
    await expect(old.files.upload(Readable.from([{ fileId }]), { headers: old.headers })).rejects.toThrow(
      /not_found/,
    );
    const unsent = {
      fileId: field(await wide.ok('CreateFile', { name: 'secret', clientFileId: 'b' }), 'id'),
    };
    for (const name of ['GetFile', 'CreateFileLink', 'DeleteFile'])
      expect(await old.ask(name, { ...unsent, place: unsent })).toContain('FILE_NOT_FOUND');
    expect(await old.ask('UpdateGroup', { ...home, pictureFileId: fileId })).toContain('FILE_NOT_FOUND');
    expect(await wide.http('GET', path)).toBe('200 secret');
  });

  it('streams, hooks and the webhook stay in the home group', async () => {
    const { ann, ben, old, wide, home, group, away, place, accountId, live, receiver, state, hidden } =
      await start(kind);
    const before = await state();
    const post = JSON.stringify({ text: 'posted', channel: away.conversationId });
    for (const method of ['PUT', 'DELETE']) await old.http(method, `/hooks/${old.token}/${place.seq}`, post);
    for (const bot of [old, wide]) expect(await bot.http('POST', `/hooks/${bot.token}`, post)).toBe('200 ok');
    expect(await state()).toEqual(before);
    const cursors = { [home.conversationId]: 0n, [away.conversationId]: 0n };
    const [resumed, control] = [old.listen(cursors), wide.listen(cursors)];
    for (const read of [live, resumed, control]) await read('posted');
    await ann.say(home, 'caught-up');
    for (const read of [live, resumed, control]) await read('caught-up');
    await ben.ok('SignalTyping', away);
    for (const reader of [ben, wide]) await reader.ok('MarkRead', place);
    await wide.ok('DeleteMessages', { ...away, seqs: [place.seq], forEveryone: true });
    await ben.ok('RemoveBot', group);
    await ann.ok('SendMessage', { ...home, text: '/roll the-end', clientMessageId: 'end' });
    for (const trace of [hidden, /presses/i]) {
      expect(await control('the-end')).toMatch(trace);
      for (const read of [live, resumed]) expect(await read('the-end')).not.toMatch(trace);
    }
    const seq = field(await old.say({ ...home, content: { buttons: { buttons } } }, 'ask'), 'seq');
    await ann.ok('PressButton', { ...home, seq, buttonId: 'go', clientPressId: 'a' });
    for (const read of [live, old.listen(cursors)]) await read('presses');
    const watch = { accountIds: [accountId] };
    expect(await old.ok('GetPresence', watch)).toContain('"reported":true');
    expect(await wide.ok('GetPresence', watch)).not.toContain('"reported":true');
    const calls = (text: string) =>
      receiver.received.map(({ raw }) => raw).filter((raw) => raw.includes(text));
    await expect.poll(() => [calls('the-end').length, calls('"type":"button').length > 0]).toEqual([2, true]);
    expect(calls('').join()).not.toMatch(hidden);
  });
});

it("a bot's older token lists no incident that the bot was added to", async () => {
  const { ben, old, wide } = await start('group');
  const declaration = {
    title: 'secret leak',
    visibility: 'INCIDENT_VISIBILITY_PRIVATE',
    clientRequestId: 'a',
  };
  const conversationId = field(await ben.ok('DeclareIncident', declaration), 'conversationId');
  await ben.ok('AddBot', { conversationId, name: 'cat' });
  expect(await wide.ok('ListIncidents')).toContain('secret leak');
  expect(await old.ok('ListIncidents')).not.toMatch(new RegExp(`secret|${conversationId}`));
});
