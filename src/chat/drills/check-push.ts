import { drillLimits } from '../../model/drill.js';
import type { Drill, DrillReach } from '../../model/drill.js';
import type { PushPayload } from '../../model/push-payload.js';
import type { Time } from '../../model/types.js';
import { decodeKey } from '../../storage/kv/key-codec.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller } from '../context/types.js';
import type { PushKeyPair, PushServices } from '../notifications/push/push-service.js';
import { QuietPeriods } from '../notifications/quiet-hours/quiet-periods.js';
import { records } from '../records/records.js';
import { isSuspended } from '../service/suspension.js';
import { readRecord } from '../store-access/optimistic.js';
import { keys } from '../store-keys/keys.js';
import { pushKeys } from '../store-keys/push-keys.js';
import type { DrillAnswers } from './drill-answers.js';

type Device = Pick<Caller, 'accountId' | 'sessionId'>;
type Check = { readonly kind: 'drill' | 'expiry'; readonly seq: number; readonly endTime: Time };

/** Workers of 0.3 show these. */
const fallbackTexts = { drill: 'This is a drill. Please answer.', expiry: 'Your login expires soon.' };

/** Pushes drills and expiry warnings, each with a token that answers for its device. */
export class CheckPush {
  constructor(
    private readonly context: ChatContext,
    private readonly answers: DrillAnswers,
    private readonly services: PushServices | undefined,
    private readonly keyPair: () => Promise<PushKeyPair>,
  ) {}

  /** The best outcome among the person's devices. */
  async drill(accountId: string, { createTime }: Drill): Promise<DrillReach> {
    const { store } = this.context;
    const [entries = []] = (await store.read([pushKeys.subscriptionsOf(accountId)])).results;
    if (entries.length === 0 || (await isSuspended(store, accountId))) return 'noDevice';
    const quiet = (await readRecord(store, keys.quiet(accountId), records.quiet))?.record;
    const now = this.context.now();
    if (quiet && new QuietPeriods(quiet, now, now).of(quiet.hours).length > 0) return 'quiet';
    const check: Check = { kind: 'drill', seq: createTime, endTime: createTime + drillLimits.answerPeriod };
    const outcomes = await Promise.all(
      entries.map(async ({ key }) =>
        this.send({ accountId, sessionId: String(decodeKey(key).at(-1)) }, check),
      ),
    );
    return (
      (['pushed', 'unreachable', 'refused'] as const).find((one) => outcomes.includes(one)) ?? 'noDevice'
    );
  }

  /** False if it has to be tried again. */
  async expiry(device: Device, expireTime: Time, number: number): Promise<boolean> {
    return (
      (await this.send(device, { kind: 'expiry', seq: expireTime + number, endTime: expireTime })) !==
      'unreachable'
    );
  }

  private async send(device: Device, { kind, seq, endTime }: Check): Promise<DrillReach> {
    const { store, now } = this.context;
    const { accountId, sessionId } = device;
    const to = (
      await readRecord(store, pushKeys.subscription(accountId, sessionId), records.pushSubscription)
    )?.record;
    const session = await readRecord(store, keys.session(accountId, sessionId), records.session);
    if (!this.services || !to || !session || session.record.expireTime <= now()) return 'noDevice';
    if (this.services.pause(to.endpoint) > 0) return 'unreachable';
    const check = { kind, token: await this.answers.token(device, endTime) };
    const payload: PushPayload = { id: kind, seq, check, sender: 'Holdfast', text: fallbackTexts[kind] };
    const lifetime = Math.max(60, Math.round((endTime - now()) / 1_000));
    const outcome = await this.services.send(
      to,
      { text: JSON.stringify(payload), subject: kind, urgent: kind === 'drill', lifetime },
      await this.keyPair(),
    );
    if (typeof outcome === 'number') return 'unreachable';
    return outcome === 'accepted' ? 'pushed' : 'refused';
  }
}
