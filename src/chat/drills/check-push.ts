import { drillLimits } from '../../model/drill.js';
import type { Drill, DrillReach } from '../../model/drill.js';
import { drillTag } from '../../model/push-payload.js';
import type { PushPayload } from '../../model/push-payload.js';
import type { Time } from '../../model/types.js';
import type { ChatContext } from '../context/chat-context.js';
import type { Caller } from '../context/types.js';
import type { DevicePush, PushDevice } from '../notifications/push/device-push.js';
import { QuietPeriods } from '../notifications/quiet-hours/quiet-periods.js';
import { records } from '../records/records.js';
import { isSuspended } from '../service/suspension.js';
import { readRecord } from '../store-access/optimistic.js';
import { keys } from '../store-keys/keys.js';

type Check = { readonly kind: 'drill' | 'expiry'; readonly seq: number; readonly endTime: Time };

/** Workers of 0.3 show these. */
const fallbackTexts = { drill: 'This is a drill. Please answer.', expiry: 'Your login expires soon.' };

/** Pushes drills and expiry warnings, each with a token that answers for its device. */
export class CheckPush {
  constructor(
    private readonly context: ChatContext,
    private readonly answers: { token(device: PushDevice, expireTime: Time): Promise<string> },
    private readonly push: DevicePush,
  ) {}

  /** The best outcome among the person's devices. */
  async drill(accountId: string, { createTime }: Drill): Promise<DrillReach> {
    const devices = await this.push.devices(accountId);
    if (devices.length === 0 || (await isSuspended(this.context.store, accountId))) return 'noDevice';
    if (await isQuiet(this.context, accountId, 'drill')) return 'quiet';
    const check: Check = { kind: 'drill', seq: createTime, endTime: createTime + drillLimits.answerPeriod };
    const outcomes = await Promise.all(devices.map(async (device) => this.send(device, check)));
    return (['pushed', 'unreachable'] as const).find((one) => outcomes.includes(one)) ?? 'refused';
  }

  /** False if it has to be tried again. */
  async expiry(
    { accountId, sessionId }: Pick<Caller, 'accountId' | 'sessionId'>,
    expireTime: Time,
    number: number,
  ): Promise<boolean> {
    const device = (await this.push.devices(accountId)).find((one) => one.sessionId === sessionId);
    if (!device) return true;
    if (await isQuiet(this.context, accountId, 'expiry')) return false;
    const check: Check = { kind: 'expiry', seq: expireTime + number, endTime: expireTime };
    return (await this.send(device, check)) !== 'unreachable';
  }

  private async send(device: PushDevice, { kind, seq, endTime }: Check): Promise<DrillReach> {
    const check = { kind, token: await this.answers.token(device, endTime) };
    const payload: PushPayload = {
      id: kind === 'drill' ? drillTag({ createTime: seq }) : kind,
      seq,
      check,
      sender: 'Holdfast',
      text: fallbackTexts[kind],
    };
    const lifetime = Math.max(60, Math.round((endTime - this.context.now()) / 1_000));
    const outcome = await this.push.send(device, payload, { urgent: kind === 'drill', lifetime });
    if (typeof outcome === 'number') return 'unreachable';
    return outcome === 'accepted' ? 'pushed' : 'refused';
  }
}

export async function isQuiet(
  context: ChatContext,
  accountId: string,
  kind: Check['kind'],
): Promise<boolean> {
  const quiet = (await readRecord(context.store, keys.quiet(accountId), records.quiet))?.record;
  if (!quiet || (kind === 'drill' && quiet.urgent === true)) return false;
  const now = context.now();
  return new QuietPeriods(quiet, now, now).of(quiet.hours).length > 0;
}
