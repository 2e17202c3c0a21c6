import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { createClient, type CallOptions, type Transport } from '@connectrpc/connect';
import { Http2SessionManager, createGrpcTransport } from '@connectrpc/connect-node';
import type { ClusterNode } from '../../harness/cluster-node.js';
import { eventually } from '../../harness/deadline.js';
import { PushService as MockPushService, type PushDevice } from '../../harness/push-service.js';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { PushService } from '../../src/api/holdfast/v1/push_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import type { Probe } from '../report/recovery.js';
import { text } from './api.js';
import { measured } from './server.js';
import { turn } from './turn.js';

/** Each may send 30 pages an hour. */
const senders = Array.from({ length: 12 }, (_, i) => `sender${i}`);
/** Milliseconds. */
const [sendInterval, pageInterval, attemptTimeout, retryPause] = [200, 500, 3_000, 250];

/** An owner and a person on call, each with a mock phone, and people who send and page at a fixed rate. */
export class PagingTeam {
  readonly sends: Probe[] = [];
  /** A page succeeds when the phone rings. */
  readonly pages: Probe[] = [];
  lastError = '';
  private readonly service = new MockPushService();
  private readonly tokens = new Map<string, string>();
  private readonly sessions: readonly Http2SessionManager[];
  private readonly timers: NodeJS.Timeout[] = [];
  private isClosed = false;

  /** `via`: the nodes that get the requests, in turn. */
  constructor(
    private readonly nodes: readonly ClusterNode[],
    via: readonly ClusterNode[],
  ) {
    this.sessions = via.map(({ address }) => new Http2SessionManager(`http://${address}`));
  }

  /** Starts the fixed rate. Returns the owner's phone. */
  async start(): Promise<PushDevice> {
    const { owner, responder } = await this.prepare();
    this.timers.push(
      setInterval(() => void this.send(), sendInterval),
      setInterval(() => void this.page(responder), pageInterval),
    );
    return owner;
  }

  /** Creates the people, and returns their phones. */
  async prepare(): Promise<Record<'owner' | 'responder', PushDevice>> {
    const { nodes, service } = this;
    await service.open();
    await Promise.all(nodes.map(async ({ host }) => host.reach(service.server)));
    await eventually('the cluster has its schema', () =>
      nodes.some(({ log }) => log.includes('data has a newer schema now')),
    );
    for (const username of ['owner', 'responder', ...senders]) await this.join(username);
    const { host, configPath, id } = turn(nodes, 0);
    const command = ['admin', 'role', 'owner', 'owner', '--config', configPath, '--node-id', id];
    await host.run([process.execPath, measured.program, ...command]);
    const [owner, responder] = await Promise.all([this.addPhone('owner'), this.addPhone('responder')]);
    return { owner, responder };
  }

  close(): void {
    this.isClosed = true;
    for (const timer of this.timers) clearInterval(timer);
    for (const session of this.sessions) session.abort();
    this.service.close();
  }

  private async join(username: string): Promise<void> {
    const account = { username, password: 'correct horse' };
    await createClient(AccountService, this.transport(0)).createAccount(account);
    this.tokens.set(username, (await createClient(SessionService, this.transport(0)).login(account)).token);
  }

  private async addPhone(username: string): Promise<PushDevice> {
    const phone = this.service.device();
    const { endpoint, key, secret, withText } = phone.subscription;
    const subscription = { endpoint, p256dh: Buffer.from(key), auth: Buffer.from(secret), withText };
    await createClient(PushService, this.transport(0)).setPushSubscription(
      { subscription },
      this.as(username),
    );
    return phone;
  }

  private async send(): Promise<void> {
    const probe = { start: performance.now(), end: Infinity };
    const i = this.sends.push(probe);
    const request = {
      target: { case: 'username', value: turn(senders, i + 1) },
      // Some messages need full-sized packets.
      text: i % 5 === 0 ? randomBytes(1_500).toString('hex') : text,
      clientMessageId: `send-${i}`,
    } as const;
    await this.retry(i, async (transport) =>
      createClient(MessageService, transport).sendMessage(request, this.as(turn(senders, i))),
    );
    probe.end = performance.now();
  }

  /** Resolves once the page has rung and is acknowledged. */
  async page(phone: PushDevice): Promise<Probe> {
    const probe = { start: performance.now(), end: Infinity };
    const i = this.pages.push(probe);
    const request = {
      target: { case: 'username', value: 'responder' },
      text,
      clientMessageId: `page-${i}`,
      content: { type: { case: 'urgent', value: {} } },
    } as const;
    const response = await this.retry(i, async (transport) =>
      createClient(MessageService, transport).sendMessage(request, this.as(turn(senders, i))),
    );
    if (!response?.message) return probe;
    const { conversationId, seq } = response.message;
    await this.service.until(() => phone.rangAt(conversationId, Number(seq)) !== undefined);
    probe.end = performance.now();
    await this.retry(i, async (transport) =>
      createClient(UrgentService, transport).acknowledgeMessage(
        { conversationId, seq },
        this.as('responder'),
      ),
    );
    return probe;
  }

  /** Tries one node after another, as a client does. Undefined after `close`. */
  private async retry<T>(
    first: number,
    request: (transport: Transport) => Promise<T>,
  ): Promise<T | undefined> {
    for (let node = first; !this.isClosed; node += 1) {
      try {
        return await request(this.transport(node));
      } catch (error) {
        this.lastError = String(error);
        await sleep(retryPause);
      }
    }
    return undefined;
  }

  private transport(node: number): Transport {
    const sessionManager = turn(this.sessions, node);
    return createGrpcTransport({ baseUrl: sessionManager.authority, sessionManager });
  }

  private as(username: string): CallOptions {
    return {
      headers: { authorization: `Bearer ${this.tokens.get(username) ?? ''}` },
      timeoutMs: attemptTimeout,
    };
  }
}
