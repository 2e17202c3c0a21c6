import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../harness/deadline.js';
import type { PushDevice } from '../../harness/push-service.js';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { UrgentService } from '../../src/api/holdfast/v1/urgent_pb.js';
import { urgentLimits } from '../../src/model/content/urgent.js';
import type { Login } from '../clients/caller.js';
import type { Recorder } from '../clients/recorder.js';
import { moment } from '../moment.js';
import { patientWay } from './people.js';
import { addDevice } from './unrecorded.js';

/** One responder, and enough senders to page throughout the longest round despite the rate limit. */
export const ringingPeople = 9;
/** Milliseconds between two pages. */
const interval = 2_000;
/** Milliseconds after the faults for which the workload waits for missing pages. */
const timeout = 60_000;

type Target = { readonly conversationId: string; readonly seq: bigint };

/** Pages one person through each node in turn, and records when the phone rang (G19). The person then acknowledges. */
export class Ringing {
  private readonly stop = new AbortController();
  private readonly waiting = new Map<string, Target>();
  private readonly rang: Record<string, number> = {};
  private running: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly recorder: Recorder,
    private readonly logins: ReadonlyMap<string, Login>,
    private readonly phone: PushDevice,
  ) {}

  async start(): Promise<void> {
    const [[username, responder] = [], ...senders] = this.logins;
    if (username === undefined || !responder) throw new Error('nobody can be paged');
    await addDevice(this.recorder, responder, this.phone);
    this.running = this.run(
      username,
      responder,
      senders.map(([, login]) => login),
    );
    // `end` reports these errors.
    this.running.catch(() => undefined);
  }

  async end(): Promise<void> {
    this.stop.abort();
    await this.running;
  }

  /** Waits for the last pages, and records all that rang. The checker says which are missing. */
  async lookAtEverything(): Promise<void> {
    const haveAllRung = (): boolean => {
      this.takeRung();
      return this.waiting.size === 0;
    };
    await eventually('all pages have rung', haveAllRung, timeout).catch(() => undefined);
    const id = this.recorder.begin('run', -1, { op: 'lookAtPhone', account: '', session: '' });
    this.recorder.end(id, { outcome: 'ok', reason: '' }, { rang: this.rang });
  }

  private async run(username: string, responder: Login, senders: readonly Login[]): Promise<void> {
    const { signal } = this.stop;
    const sends: Promise<void>[] = [];
    const turns = Array.from({ length: urgentLimits.sendsPerHour }, () => senders).flat();
    for (const [i, sender] of turns.entries()) {
      if (signal.aborted) break;
      const node = i % this.recorder.nodeCount;
      sends.push(this.send(`ring-${i}`, node, sender, username));
      // A failed acknowledgment only causes repeats.
      for (const target of this.takeRung())
        this.recorder
          .connection(node)
          .call(UrgentService.method.acknowledgeMessage, target, { ...patientWay, token: responder.token })
          .catch(() => undefined);
      await sleep(interval, undefined, { signal }).catch(() => undefined);
    }
    await Promise.all(sends);
  }

  private async send(
    page: string,
    node: number,
    { token, account, session }: Login,
    to: string,
  ): Promise<void> {
    const { reply } = await this.recorder.call({
      ...patientWay,
      client: 'ringing',
      node,
      token,
      call: { op: 'pagePhone', page, account, session },
      method: MessageService.method.sendMessage,
      request: {
        target: { case: 'username', value: to },
        text: page,
        clientMessageId: page,
        content: { type: { case: 'urgent', value: {} } },
      },
      result: () => ({}),
    });
    if (reply?.message)
      this.waiting.set(page, { conversationId: reply.message.conversationId, seq: reply.message.seq });
  }

  /** Returns the pages that have rung since the last look. */
  private takeRung(): Target[] {
    return [...this.waiting].flatMap(([page, target]) => {
      const time = this.phone.rangAt(target.conversationId, Number(target.seq));
      if (time === undefined) return [];
      this.rang[page] = moment() - performance.now() + time;
      this.waiting.delete(page);
      return [target];
    });
  }
}
