import { createClient, type CallOptions } from '@connectrpc/connect';
import { Http2SessionManager, createGrpcTransport } from '@connectrpc/connect-node';
import type { PushDevice, PushService as MockPushService } from '../../harness/push-service.js';
import { AccountService } from '../../src/api/holdfast/v1/account_pb.js';
import { BotScope, BotService } from '../../src/api/holdfast/v1/bot_pb.js';
import { ConversationService } from '../../src/api/holdfast/v1/conversation_pb.js';
import { EmailInvitationService } from '../../src/api/holdfast/v1/email_invitation_pb.js';
import { PushService } from '../../src/api/holdfast/v1/push_pb.js';
import { SessionService } from '../../src/api/holdfast/v1/session_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { turn } from './turn.js';
import { eventually } from '../../harness/deadline.js';
import { stormLimits } from '../../src/model/bots.js';

/** Alerts take turns among them, so that none is merged into a storm. */
const channelCount = 16;
/** Requests of a storm that are in flight at a time. */
const stormSenders = 50;

type Entry = { readonly address: string; readonly webAddress: string };

/** Channels whose webhooks page Ann, who has a mock phone. */
export class AlertChannels {
  private readonly session: Http2SessionManager;
  private readonly phone: PushDevice;
  private readonly tokens: string[] = [];
  private caller: CallOptions = {};
  private alerts = 0;

  constructor(
    private readonly entry: Entry,
    private readonly service: MockPushService,
  ) {
    this.session = new Http2SessionManager(`http://${entry.address}`);
    this.phone = service.device();
  }

  /** `origin`: where the server finds the push service. */
  async start(origin = this.service.url): Promise<this> {
    const { transport } = this;
    const account = { username: 'ann', password: 'correct horse' };
    await createClient(AccountService, transport).createAccount(account);
    const { token } = await createClient(SessionService, transport).login(account);
    const caller = (this.caller = { headers: { authorization: `Bearer ${token}` } });
    const { endpoint, key, secret } = this.phone.subscription;
    const subscription = {
      endpoint: endpoint.replace(this.service.url, origin),
      p256dh: Buffer.from(key),
      auth: Buffer.from(secret),
    };
    await createClient(PushService, transport).setPushSubscription({ subscription }, caller);
    const [conversations, bots] = [
      createClient(ConversationService, transport),
      createClient(BotService, transport),
    ];
    for (let i = 0; i < channelCount; i += 1) {
      const { conversation } = await conversations.createGroup(
        { title: `Ops ${i}`, clientGroupId: `ops-${i}` },
        caller,
      );
      const bot = { conversationId: conversation?.id ?? '', name: `alarm${i}` };
      await bots.createBot(bot, caller);
      this.tokens.push(
        (await bots.createBotToken({ ...bot, scope: BotScope.POST, urgentAlerts: true }, caller)).token,
      );
    }
    return this;
  }

  close(): void {
    this.session.abort();
  }

  /** Ann has to be an admin. */
  async invite(count: number): Promise<void> {
    const people = Array.from({ length: count }, (_, i) => ({ address: `person${i}@example.org` }));
    await createClient(EmailInvitationService, this.transport).inviteByEmail({ people }, this.caller);
  }

  /** Returns the milliseconds from an alert's request until the push service has the page, and acknowledges it. */
  async fire(): Promise<number> {
    const begin = performance.now();
    await this.post(turn(this.tokens, this.alerts + 1));
    const find = () => this.phone.pushed.find(({ time, payload }) => time > begin && payload.urgent?.token);
    await this.service.until(() => find() !== undefined);
    const { time = NaN, payload } = find() ?? {};
    const { conversationId = '', seq = 0 } = payload?.urgent ?? {};
    await createClient(UrgentService, this.transport).acknowledgeMessage(
      { conversationId, seq: BigInt(seq) },
      this.caller,
    );
    return time - begin;
  }

  /**
   * Returns the milliseconds until a new bot's four tokens have sent so many alerts, and the storm's page has rung. Throws if
   * an alert is refused, has no message, or isn't counted by a page.
   */
  async storm(count: number): Promise<number> {
    const { transport, caller } = this;
    const { conversation } = await createClient(ConversationService, transport).createGroup(
      { title: 'Storm', clientGroupId: 'storm' },
      caller,
    );
    const [bots, bot] = [
      createClient(BotService, transport),
      { conversationId: conversation?.id ?? '', name: 'storm' },
    ];
    await bots.createBot(bot, caller);
    const tokens: string[] = [];
    for (let i = 0; i < 4; i += 1)
      tokens.push((await bots.createBotToken({ ...bot, scope: BotScope.POST, urgent: true }, caller)).token);
    const [begin, seqs] = [performance.now(), new Set<string | null>()];
    let left = count;
    const sender = async (): Promise<void> => {
      while (left > 0) seqs.add(await this.post(turn(tokens, (left -= 1))));
    };
    await Promise.all(Array.from({ length: stormSenders }, sender));
    const rung = (): number => new Set(this.phone.pushed.map(({ payload }) => payload.urgent?.seq)).size;
    await this.service.until(() => rung() > stormLimits.ownPages.most);
    const time = performance.now() - begin;
    if (seqs.size !== count) throw new Error(`${count} alerts have ${seqs.size} messages`);
    await eventually('the pages count all alerts', async () => {
      const { alerts } = await createClient(UrgentService, transport).listUnresolvedAlerts(
        { conversationId: bot.conversationId },
        caller,
      );
      const counts = alerts.map(
        ({ message }) => /Alert storm: ([\d,]+)/.exec(message?.text ?? '')?.[1] ?? '1',
      );
      return counts.reduce((sum, one) => sum + Number(one.replaceAll(',', '')), 0) === count;
    });
    return time;
  }

  /** Sends a new alert, and returns the number of its message. */
  private async post(token: string): Promise<string | null> {
    const labels = { alertname: `Alert${(this.alerts += 1)}`, severity: 'critical' };
    const alerts = [{ status: 'firing', labels, annotations: {}, fingerprint: labels.alertname }];
    const group = { groupKey: labels.alertname, groupLabels: labels, commonLabels: labels };
    const response = await fetch(`${this.entry.webAddress}/hooks/${token}`, {
      method: 'POST',
      body: JSON.stringify({ version: '4', status: 'firing', ...group, alerts }),
      headers: { 'content-type': 'application/json' },
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`the alert was refused: ${text}`);
    return response.headers.get('holdfast-seq');
  }

  private get transport() {
    return createGrpcTransport({ baseUrl: this.session.authority, sessionManager: this.session });
  }
}
