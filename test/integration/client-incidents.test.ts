import type { Transport } from '@connectrpc/connect';
import { describe, expect, it, onTestFinished } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import { GrpcTransports } from '../../src/client-node/grpc-transports.js';
import { ChatClient } from '../../src/client/chat-client.js';
import { ClientError } from '../../src/client/client-error.js';
import { IncidentClient, type Declaration } from '../../src/client/incidents/incident-client.js';
import { reviewOf } from '../../src/client/incidents/review.js';
import { listOwnGroups } from '../../src/client/lookup/find-group.js';
import { OnCallClient } from '../../src/client/rpc/on-call-client.js';
import { UrgentClient } from '../../src/client/rpc/urgent-client.js';
import { signUp } from '../testkit/client/chat-user.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { startServer } from '../testkit/server/running-server.js';

/** A connection that records its requests, and can lose the response to one of them. */
class Line {
  sent = '';
  private losing = { method: /^$/, skip: 0 };

  /** Loses the response to one matching request, after `skip` others. */
  lose(method: RegExp, skip = 0): void {
    this.losing = { method, skip };
  }

  get hasLost(): boolean {
    return this.losing.skip < 0;
  }

  readonly connect = (servers: readonly string[]): ChatClient => {
    const transports = new GrpcTransports();
    onTestFinished(() => transports.close());
    const createTransport = (server: string): Transport => {
      const inner = transports.create(server);
      return {
        stream: async (...all) => inner.stream(...all),
        unary: async (method, signal, timeout, headers, input) => {
          this.sent += JSON.stringify(input, (_, value: unknown) => (typeof value === 'bigint' ? 0 : value));
          const response = await inner.unary(method, signal, timeout, headers, input);
          if (this.losing.method.test(method.name) && (this.losing.skip -= 1) === -1)
            throw ClientError.lost();
          return response;
        },
      };
    };
    return ChatClient.create({ servers, createTransport, addresses: 'grpc', exchange: false, patience: 0 });
  };

  /** Loses the response to each of the operation's writes in turn, with a new attempt each. Returns the errors too. */
  async losingEach<T>(operation: () => Promise<T>): Promise<{ result: T; errors: string[] }> {
    const errors: string[] = [];
    for (;;) {
      this.lose(/^(Declare|Change|SendMessage|CreateEncrypted|AddMembers|DeleteGroup)/, errors.length);
      try {
        const result = await operation();
        this.lose(/^$/);
        return { result, errors };
      } catch (error) {
        if (!(error instanceof ClientError) || !this.hasLost) throw error;
        expect(error.final).toBe(false);
        errors.push(error.message.replace(/ ?The connection was lost.*/, ''));
      }
    }
  }
}

async function team() {
  const servers = [(await startServer()).address];
  const line = new Line();
  const ann = await EncryptingDevice.setUp(servers, 'ann', line.connect);
  const ben = await EncryptingDevice.setUp(servers, 'ben');
  const ops = await ben.client.groups.create({ title: 'Ops', usernames: ['ann'] });
  const status = await ben.client.groups.create({ title: 'Status', usernames: ['ann'] });
  const { seq } = await ben.say(ops.id, 'Errors are up', { content: { type: 'urgent', mode: 'any' } });
  const [anns, bens] = [IncidentClient.of(ann.client), IncidentClient.of(ben.client)];
  const declare = async (more: Partial<Declaration> = {}) =>
    (await anns.declare({ title: 'Checkout down', clientRequestId: 'd', ...more })).incident.conversationId;
  const channels = async () => (await listOwnGroups(ann.client)).map(({ title }) => title).sort();
  const alert = { conversationId: ops.id, seq };
  return { servers, line, ann, ben, anns, bens, alert, statusId: status.id, declare, channels };
}

const refusal = (reason: string, message = '') =>
  expect.objectContaining({ reason, message: expect.stringContaining(message) as unknown }) as unknown;

describe.each(['public', 'private', 'encrypted'] as const)('a %s incident', (visibility) => {
  it('has each step done once, whichever response is lost', async () => {
    const { line, ann, ben, anns, alert, statusId, declare, channels } = await team();
    const isPublic = visibility === 'public';
    const declared = await line.losingEach(async () => declare({ visibility, alert }));
    expect(declared.errors).toEqual([
      '',
      ...(visibility === 'encrypted'
        ? ['The encrypted channel "Checkout down" was created, but it may not be an incident yet.']
        : []),
      'The incident was declared, but its first message may be missing.',
      ...(isPublic ? ['The incident was declared, but the reply to the alert may be missing.'] : []),
    ]);
    const conversationId = declared.result;
    expect(await channels()).toEqual(['Checkout down', 'Ops', 'Status']);
    const reply = isPublic ? ['Incident declared in #inc-checkout-down'] : [];
    expect(await ben.read(alert.conversationId)).toEqual(['Errors are up', ...reply]);

    line.lose(/^SendMessage/);
    const page = { conversationId, clientRequestId: 'p', to: ['@Ben'] };
    await expect(anns.page(page)).rejects.toEqual(refusal('CONNECTION_LOST'));
    await anns.page(page);
    const pending = await UrgentClient.of(ben.client).listPending();
    expect(pending.map(({ message }) => message.conversationId)).toEqual([conversationId]);

    const change = { conversationId, clientRequestId: 'c', lead: 'ben' };
    const changed = await line.losingEach(async () => anns.change(change));
    expect(changed.errors).toEqual([
      '',
      'The incident was changed, but the message about it may be missing.',
    ]);

    const announcement = { conversationId: statusId, text: isPublic ? undefined : 'Payments are slow' };
    const update = { conversationId, clientRequestId: 'u', text: 'Rolling back', announcement };
    const posted = await line.losingEach(async () => anns.postUpdate({ ...update, status: 'identified' }));
    expect(posted.errors).toEqual([
      '',
      "Your message was sent, but it may not be recorded as an update, and it wasn't announced.",
      'The update was posted, but its announcement may be missing.',
      'The incident was changed, but the message about it may be missing.',
    ]);
    expect(posted.result).toMatchObject({
      visibility,
      lead: 'ben',
      status: 'identified',
      latestUpdate: { text: 'Rolling back' },
    });
    expect(await ben.read(conversationId)).toEqual([
      'Incident declared: **Checkout down** · Severity: Major',
      'Your help is needed: Checkout down\n@ben',
      'Lead: @ben',
      'Rolling back',
      'Status: Identified',
    ]);
    const types = (await anns.timeline(conversationId)).map(({ type }) => type).sort();
    expect(types).toEqual(['alert', 'change', 'change', 'change', 'message', 'page']);

    await ann.client.groups.update({ conversationId, title: 'Renamed' });
    await anns.postUpdate({ ...update, status: 'identified' });
    expect(await ben.read(statusId)).toEqual([
      announcement.text ?? '**Checkout down** · Identified · #inc-checkout-down\nRolling back',
    ]);
  });
});

describe('an encrypted incident', () => {
  it('sends no text in the clear, and a late responder reads it all and builds the review', async () => {
    const { line, ann, anns, bens, declare } = await team();
    const conversationId = await declare({ visibility: 'encrypted' });
    await anns.postUpdate({ conversationId, clientRequestId: 'u', text: 'SECRET key leaked' });
    await anns.mark(conversationId, (await ann.say(conversationId, 'SECRET rotation')).seq, 'followUp');
    await anns.page({ conversationId, clientRequestId: 'p', to: ['ben'], text: 'SECRET help' });
    expect(line.sent).toContain('Checkout down');
    expect(line.sent).not.toContain('SECRET');

    const { incidents } = await bens.list();
    expect(incidents).toMatchObject([{ latestUpdate: { text: 'SECRET key leaked' } }]);
    const entries = await bens.timeline(conversationId);
    const review = incidents
      .map((one) => reviewOf(one, entries, { timeZone: 'UTC', now: Date.now() }))
      .join();
    for (const part of [
      'ann · Update\n  > SECRET key leaked',
      '> SECRET help',
      '- [ ] SECRET rotation (ann)',
    ])
      expect(review).toContain(part);
  });

  it('leaves no channel behind if the alert has an incident, or the declaration is refused', async () => {
    const { line, anns, bens, alert, channels } = await team();
    const { incident } = await bens.declare({ title: 'First', alert, clientRequestId: 'd' });
    const second = { title: 'Second', visibility: 'encrypted', alert, clientRequestId: 'd' } as const;
    const { result, errors } = await line.losingEach(async () => anns.declare(second));
    expect(errors.at(-1)).toContain('The empty channel "Second" may be left over');
    expect(result).toMatchObject({ existing: true, incident: { conversationId: incident.conversationId } });
    const refused = anns.declare({ ...second, alert: { ...alert, seq: 99 }, clientRequestId: 'e' });
    await expect(refused).rejects.toMatchObject({ name: 'ClientError', final: true });
    expect(await channels()).toEqual(['First', 'Ops', 'Status']);
  });

  it('keeps a leftover channel in which somebody has written', async () => {
    const { line, ann, anns, bens, alert, channels } = await team();
    await bens.declare({ title: 'First', alert, clientRequestId: 'd' });
    const second = { title: 'Second', visibility: 'encrypted', alert, clientRequestId: 'd' } as const;
    line.lose(/^Declare/);
    await expect(anns.declare(second)).rejects.toEqual(refusal('INCIDENT_PARTLY_DONE'));
    const leftover = (await listOwnGroups(ann.client)).find(({ title }) => title === 'Second');
    await ann.say(leftover?.id ?? '', 'My notes');
    await anns.declare(second);
    expect(await channels()).toContain('Second');
  });
});

it("refuses to announce a private incident's own words, before it posts anything", async () => {
  const { ann, anns, statusId, declare } = await team();
  for (const visibility of ['private', 'encrypted'] as const) {
    const conversationId = await declare({ visibility, clientRequestId: visibility });
    const update = { conversationId, clientRequestId: 'u', text: 'SECRET' };
    for (const announcement of [
      { conversationId: statusId },
      { conversationId: statusId, text: ' ' },
      { conversationId, text: 'x' },
    ])
      await expect(anns.postUpdate({ ...update, announcement })).rejects.toEqual(
        refusal('INCIDENT_ANNOUNCEMENT_INVALID'),
      );
    expect(await ann.read(conversationId)).toHaveLength(1);
  }
  expect(await ann.read(statusId)).toEqual([]);
});

it('notifies nobody through a title, an announcement or the text of a page', async () => {
  const { servers, ben, anns, statusId, declare } = await team();
  await signUp(servers, 'cleo');
  const conversationId = await declare({ title: '@all @ben down', usernames: ['ben'] });
  await anns.page({ conversationId, clientRequestId: 'p', to: ['cleo'] });
  await anns.page({ conversationId, clientRequestId: 'q', to: ['cleo'], text: '@all ask @ben' });
  expect((await ben.client.getConversation({ conversationId })).group?.mentionCount).toBe(0);
  expect(await UrgentClient.of(ben.client).listPending()).toEqual([]);
  for (const text of ['', '@all look'])
    await anns.postUpdate({
      conversationId,
      clientRequestId: `u${text.length}`,
      text: '@ben has it',
      announcement: { conversationId: statusId, text },
    });
  expect(await ben.client.getConversation({ conversationId: statusId })).toMatchObject({
    unreadCount: 2,
    group: { mentionCount: 0 },
  });
});

it('pages everyone that it can, and names the others', async () => {
  const { servers, ann, ben, anns, declare } = await team();
  await signUp(servers, 'cleo');
  const layer = { people: ['ben', 'cleo'], turnHours: 876, restrictions: [] };
  const yesterday = new Date(Date.now() - 86_400_000).toISOString().slice(0, 16);
  for (const [name, start] of [
    ['primary', yesterday],
    ['later', `${new Date().getUTCFullYear() + 1}-12-01T09:00`],
  ] as const)
    await OnCallClient.of(ann.client).create({
      name,
      timeZone: 'UTC',
      owners: ['ann'],
      layers: [{ ...layer, start }],
    });
  const conversationId = await declare({ visibility: 'encrypted' });
  await expect(anns.page({ conversationId, clientRequestId: 'p', to: ['later'] })).rejects.toEqual(
    refusal('INCIDENT_NOT_PAGED', "Nobody was paged. Couldn't page later: Nobody is on call."),
  );
  await expect(
    anns.page({ conversationId, clientRequestId: 'q', to: ['cleo', 'primary', 'ann', 'zed'] }),
  ).rejects.toEqual(
    refusal(
      'INCIDENT_PARTLY_DONE',
      "Paged ben. Couldn't page cleo: They haven't set up encryption. Couldn't page zed: ",
    ),
  );
  expect(await UrgentClient.of(ben.client).listPending()).toHaveLength(1);
});

it("doesn't lift a ban by paging a schedule", async () => {
  const { servers, ann, anns, declare } = await team();
  await signUp(servers, 'cleo');
  const layer = { start: '2020-01-01T09:00', turnHours: 24, restrictions: [], alongside: true } as const;
  const layers = ['ben', 'cleo'].map((name) => ({ ...layer, people: [name] }));
  await OnCallClient.of(ann.client).create({ name: 'dba', timeZone: 'UTC', owners: ['ann'], layers });
  const conversationId = await declare({ visibility: 'private', usernames: ['cleo'] });
  await ann.client.groups.removeMember({ conversationId, username: 'cleo', ban: true });
  await expect(anns.page({ conversationId, clientRequestId: 'p', to: ['dba'] })).rejects.toEqual(
    refusal('INCIDENT_PARTLY_DONE', "Paged ben. Couldn't page cleo: They're banned"),
  );
});

it('declares from an alert in a read-only channel, and from one in a direct message or a thread', async () => {
  const { ann, ben, anns, alert, statusId } = await team();
  const urgent = { content: { type: 'urgent', mode: 'any', to: ['ann'] } } as const;
  const direct = await ben.client.sendMessage({
    target: { username: 'ann' },
    text: 'Help',
    clientMessageId: 'm',
    ...urgent,
  });
  const inThread = await ben.say(statusId, 'Help', {
    threadSeq: (await ann.say(statusId, 'Root')).seq,
    ...urgent,
  });
  await ben.client.groups.update({ conversationId: alert.conversationId, posting: 'moderators' });
  for (const [i, one] of [alert, direct, inThread].entries())
    expect(await anns.declare({ title: 'Down', alert: one, clientRequestId: `d${i}` })).toMatchObject({
      existing: false,
    });
  expect(await ben.read(direct.conversationId)).toHaveLength(2);
});

it('tells members of a change, and knows an ordinary channel', async () => {
  const { ben, anns, bens, statusId, declare } = await team();
  const conversationId = await declare({ usernames: ['ben'] });
  expect(await bens.get(statusId)).toBeUndefined();
  const stop = new AbortController();
  onTestFinished(() => stop.abort());
  let isConnected = false;
  const stream = ben.client.subscribe({
    kinds: ['group'],
    personal: true,
    onState: ({ state }) => (isConnected = state === 'connected'),
  });
  const told = (async () => {
    for await (const event of stream.events(stop.signal)) if (event.type === 'incidentChanged') return event;
    return undefined;
  })();
  await eventually('the stream', () => isConnected);
  await anns.change({ conversationId, clientRequestId: 'c', severity: 'minor' });
  expect(await told).toEqual({ type: 'incidentChanged', conversationId });
});
