import type { Random } from '../../robustness/random.js';
import type { WebRequest } from '../cluster/web-port.js';

/**
 * `number`: its place in the source's order. `start`: of the outage, as the source reports it, which can be the start of an
 * earlier one. `time`: when it happened.
 */
export type SourceEvent = {
  readonly number: number;
  readonly fires: boolean;
  readonly start: number;
  readonly time: number;
};

export const toolFormats = ['alertmanager', 'cloudwatch', 'pagerduty', 'opsgenie'] as const;

/** A monitoring tool's view of one alert. */
export class AlertTool {
  private last: SourceEvent = { number: 0, fires: false, start: 0, time: Date.UTC(2020, 0) };

  constructor(
    readonly key: string,
    readonly format: (typeof toolFormats)[number],
    private readonly token: string,
  ) {}

  get isDated(): boolean {
    return this.format === 'alertmanager' || this.format === 'cloudwatch';
  }

  next(fires: boolean, random: Random): SourceEvent {
    const { last } = this;
    const time = last.time + 60_000;
    // Alertmanager keeps the start of an alert that has timed out, and reports a new one for an alert that has flapped.
    const isUnusual = this.format === 'alertmanager' && last.start > 0 && random.chance(0.3);
    const begins = fires ? !last.fires && !isUnusual : isUnusual;
    const start = begins || last.start === 0 ? time - 1_000 : last.start;
    return (this.last = { number: last.number + 1, fires, start, time });
  }

  request({ fires, start, time }: SourceEvent): WebRequest {
    const { key, token } = this;
    const [startsAt, endsAt] = [new Date(start).toISOString(), new Date(time).toISOString()];
    if (this.format === 'pagerduty') {
      const event = {
        event_action: fires ? 'trigger' : 'resolve',
        dedup_key: key,
        payload: { summary: key },
      };
      return { url: '/v2/enqueue', body: { routing_key: token, ...event } };
    }
    if (this.format === 'opsgenie') {
      const url = fires ? '/v2/alerts' : `/v2/alerts/${key}/close?identifierType=alias`;
      return { url, headers: { authorization: `GenieKey ${token}` }, body: { alias: key, message: key } };
    }
    const status = fires ? 'firing' : 'resolved';
    const alert = {
      status,
      fingerprint: key,
      annotations: { summary: key },
      startsAt,
      ...(!fires && { endsAt }),
    };
    const alarm = {
      AlarmName: key,
      NewStateValue: fires ? 'ALARM' : 'OK',
      StateChangeTime: fires ? startsAt : endsAt,
    };
    return {
      url: `/hooks/${token}`,
      body: this.format === 'cloudwatch' ? alarm : { status, groupKey: key, alerts: [alert] },
    };
  }
}
