import type { ChatContext } from '../../../../chat/context/chat-context.js';
import { read, readRow, readRows } from '../../../../chat/store-access/read-rows.js';
import { tables } from '../../../../chat/tables/tables.js';
import type { PushPayload } from '../../../../model/push-payload.js';
import { encodePayload } from './encode-payload.js';
import type { PushMessage, PushOutcome, PushServices } from './push-service.js';
import type { PushStore } from './push-store.js';
import { pushTables, type Device, type PushSubscriptionRecord } from './push-tables.js';

const maxDevices = 10;

export type PushDevice = PushSubscriptionRecord & Device;

/** Pushes straight to a person's devices, for callers that retry by themselves. */
export class DevicePush {
  constructor(
    private readonly context: ChatContext,
    private readonly subscriptions: PushStore,
    private readonly services: PushServices | undefined,
  ) {}

  /** The newest subscriptions whose logins are valid. */
  async devices(accountId: string): Promise<readonly PushDevice[]> {
    if (!this.services) return [];
    const { store, now } = this.context;
    const devices: PushDevice[] = [];
    for (const row of await readRows(store, pushTables.subscription.range(accountId))) {
      const [, sessionId] = row.parts;
      const session = await readRow(store, tables.session.at(accountId, sessionId));
      if (session && session.record.expireTime > now()) devices.push({ ...row.record, accountId, sessionId });
    }
    return devices.sort((a, b) => b.createTime - a.createTime).slice(0, maxDevices);
  }

  /** The accounts for which `devices` would return any. It needs two reads for hundreds of accounts. */
  async withDevice(accountIds: readonly string[]): Promise<ReadonlySet<string>> {
    if (!this.services) return new Set();
    const { store, now } = this.context;
    const subscriptions = await read(
      store,
      accountIds.map((id) => pushTables.subscription.range(id)),
    );
    const sessions = await read(
      store,
      subscriptions.flat().map(({ parts }) => tables.session.at(...parts)),
    );
    return new Set(sessions.flatMap((row) => (row && row.record.expireTime > now() ? [row.parts[0]] : [])));
  }

  /** Drops a text that is too large, and removes a subscription that is gone. */
  async send(
    to: PushDevice,
    payload: PushPayload,
    options: Pick<PushMessage, 'urgent' | 'lifetime' | 'skipsBackoff'>,
  ): Promise<PushOutcome> {
    const { services, subscriptions } = this;
    if (!services) return 'refused';
    const pause = options.skipsBackoff ? 0 : services.pause(to.endpoint);
    if (pause > 0) return pause;
    const message = { ...options, text: encodePayload(payload), subject: payload.id };
    const outcome = await services.send(to, message, await subscriptions.keys());
    const { text, summary: _summary, ...short } = payload;
    if (outcome === 'tooLarge' && text !== undefined) return this.send(to, short, options);
    if (outcome === 'gone') await subscriptions.unsubscribe(to, to.endpoint);
    return outcome;
  }
}
