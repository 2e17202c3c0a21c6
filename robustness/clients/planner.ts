import { setTimeout as sleep } from 'node:timers/promises';
import { timestampFromMs, timestampMs } from '@bufbuild/protobuf/wkt';
import { MessageService } from '../../src/api/holdfast/v1/message_pb.js';
import { ScheduledService } from '../../src/api/holdfast/v1/scheduled_pb.js';
import type { ScheduledRequest, ScheduledResult } from '../history/scheduled-record.js';
import type { Random } from '../random.js';
import type { Login } from './caller.js';
import { NodeChoice } from './node-choice.js';
import type { Recorder } from './recorder.js';
import { seenMessage } from './seen.js';

/** Average milliseconds between two calls. */
const pause = 400;
/** Most milliseconds until a message is due. Changes often come when it is being sent. */
const longestDelay = 4_000;
/** Milliseconds until a few other messages are due. Only a wrong clock sends them within a round. */
const distantDelay = 3_600_000;
/** Milliseconds after the faults within which everything must be sent. */
const patience = 60_000;

/** Schedules messages to itself while nodes fail, and changes and cancels the latest ones. */
export class Planner {
  private readonly stop = new AbortController();
  private readonly nodes: NodeChoice;
  private running: Promise<void> = Promise.resolve();
  private scheduled = 0;
  private texts = 0;

  constructor(
    private readonly recorder: Recorder,
    private readonly username: string,
    private readonly login: Login,
    private readonly random: Random,
  ) {
    this.nodes = new NodeChoice(random, recorder.nodeCount);
  }

  start(): void {
    this.running = this.run();
    // `end` reports these errors.
    this.running.catch(() => undefined);
  }

  async end(): Promise<void> {
    this.stop.abort();
    await this.running;
  }

  /** Records what has arrived, once nothing is due any more. Returns what has gone wrong. */
  async lookAtEverything(): Promise<string[]> {
    for (const end = performance.now() + patience; performance.now() < end; await sleep(250)) {
      const result = await this.look().catch(() => undefined);
      if (!result) continue;
      const { client, call } = this.recorded({ op: 'lookAtScheduled' });
      this.recorder.end(this.recorder.begin(client, -1, call), { outcome: 'ok', reason: '' }, result);
      return [];
    }
    return ['scheduled messages still wait, long after their time'];
  }

  private async run(): Promise<void> {
    while (!this.stop.signal.aborted) {
      const { outcome } = await this.act();
      if (outcome !== 'ok') this.nodes.failed();
      await sleep(2 * pause * this.recorder.slowdown * this.random.next());
    }
  }

  private async act() {
    const { recorder, random } = this;
    const op =
      this.scheduled < 3 ? 'schedule' : random.weighted({ schedule: 5, reschedule: 3, unschedule: 2 });
    if (op === 'schedule') this.scheduled += 1;
    this.texts += 1;
    const id = `m${this.scheduled - (op === 'schedule' ? 0 : random.int(0, 3))}`;
    const text = `planned ${this.texts}`;
    const due = Date.now() + (random.chance(0.1) ? distantDelay : random.int(300, longestDelay));
    const sendTime = timestampFromMs(due);
    const result = () => ({});
    if (op === 'unschedule')
      return recorder.call({
        ...this.recorded({ op, id }),
        method: ScheduledService.method.cancelScheduled,
        request: { id },
        result: ({ cancelled }) => ({ cancelled }),
      });
    const now = op === 'reschedule' && random.chance(0.4);
    const recorded = { ...this.recorded({ op, id, text, ...(!now && { sendTime: due }) }), result };
    if (op === 'reschedule') {
      const request = { id, text, sendTime, now };
      return recorder.call({ ...recorded, method: ScheduledService.method.updateScheduled, request });
    }
    const request = { id, text, sendTime, target: { case: 'username' as const, value: this.username } };
    return recorder.call({ ...recorded, method: ScheduledService.method.scheduleMessage, request });
  }

  /** Undefined while messages are due. */
  private async look(): Promise<ScheduledResult | undefined> {
    this.nodes.move();
    const { node, deadline } = this.nodes.patient();
    const [connection, options] = [this.recorder.connection(node), { token: this.login.token, deadline }];
    const { messages: listed } = await connection.call(ScheduledService.method.listScheduled, {}, options);
    const waiting = listed.filter(({ refusalReason }) => refusalReason === '');
    const soon = Date.now() + distantDelay / 2;
    if (waiting.some(({ sendTime }) => !sendTime || timestampMs(sendTime) < soon)) return undefined;
    const target = { case: 'username' as const, value: this.username };
    const arrived = [];
    let pageToken = '';
    do {
      const page = await connection.call(MessageService.method.listMessages, { target, pageToken }, options);
      for (const { clientMessageId, text, createTime } of page.messages.map(seenMessage))
        arrived.push({ id: clientMessageId.replace('scheduled-', ''), text, createTime });
      pageToken = page.nextPageToken;
    } while (pageToken !== '');
    const givenUp = listed.filter(({ refusalReason }) => refusalReason !== '');
    const tooLate = givenUp.filter(({ refusalReason }) => refusalReason === 'SCHEDULED_TOO_LATE');
    const ids = (messages: typeof listed) => messages.map(({ id }) => id);
    return { arrived, givenUp: ids(givenUp), tooLate: ids(tooLate), waiting: ids(waiting) };
  }

  private recorded(request: ScheduledRequest) {
    const { token, account, session } = this.login;
    return { ...this.nodes.next(), client: 'planner', token, call: { ...request, account, session } };
  }
}
