import { literal, withEscapes } from '../../../../model/markup/literal-text.js';
import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { fitText } from '../../bots/payloads/fit-text.js';
import { isGreen, uncertainAlert, startOf, type Reading, type ToolRequest } from './tool-request.js';
import { singleAlert } from '../../../paging/alerts/alert-event.js';
import type { IncomingPost } from './incoming-post.js';

const [down, up] = ['🔴 Down', '✅ Up'];
/** Uptime Kuma does not translate this line. */
const statusLine = new RegExp(`^\\[(.{1,200}?)\\] \\[(${down}|${up})\\]`, 'u');
/** The `status` of a heartbeat. */
const statusUp = '1';

/** A test or a certificate warning has null as its heartbeat. A custom body can be in Slack's format. */
export function isUptimeKumas(payload: PayloadPart): boolean {
  const isSlacks = ['text', 'attachments', 'blocks'].some((name) => payload.has(name));
  return !isSlacks && ['heartbeat', 'monitor', 'msg'].every((name) => payload.names.includes(name));
}

/** Reads a request of Uptime Kuma's own webhook. */
export function uptimeKumaPost(strict: PayloadPart): IncomingPost {
  const payload = strict.lenient();
  const [heartbeat, monitor] = [payload.part('heartbeat'), payload.part('monitor')];
  const text = fitText(withEscapes(literal(startOf(payload, 'msg')))) || 'Uptime Kuma Alert';
  if (!heartbeat.has('status') || !monitor.has('id'))
    return { format: 'Uptime Kuma', text, monitoring: true };
  const resolved = heartbeat.text('status') === statusUp;
  // Only a change of state is important, so an outage is told from a reminder even if the last recovery was lost.
  const ids = !resolved && heartbeat.text('important') === 'true' ? [heartbeat.text('time')] : [];
  // The time is in UTC, and doesn't say so.
  const [, day, clock] = /^(\d{4}-\d\d-\d\d) ([\d:.]{8,12})$/.exec(heartbeat.text('time')) ?? [];
  const time = Date.parse(`${day}T${clock}Z`) || 0;
  const key = `monitor ${monitor.text('id')} ${monitor.text('name')}`;
  const tags = monitor.parts('tags').map((tag) => ({ name: tag.text('name'), value: tag.text('value') }));
  const labels = [{ name: 'monitor', value: monitor.text('name') }, ...tags];
  return {
    format: 'Uptime Kuma',
    text,
    event: {
      ...singleAlert(key, resolved),
      ids,
      hasUniqueIds: true,
      hasDoubtfulClock: true,
      [resolved ? 'endTime' : 'startTime']: time,
    },
    alerts: [{ title: payload.text('msg'), labels, links: [] }],
    monitoring: true,
  };
}

/** Uptime Kuma in Slack's format: `[monitor] [🔴 Down] reason`, which can follow a line with its groups and a title. */
export function uptimeKumaAlert({ payload, card, sender }: ToolRequest): Reading {
  const text = startOf(payload, 'text').trim();
  const lines = text.split('\n', sender === 'Uptime Kuma' ? 20 : 3);
  const at = lines.findIndex((line) => statusLine.test(line));
  const [, name, state] = statusLine.exec(lines[at] ?? '') ?? [];
  if (name === undefined) return sender === 'Uptime Kuma' ? templateAlert(text) : undefined;

  // Monitors can share a name. Their groups, or the link to their page, tell them apart.
  const elements = card.parts('blocks').flatMap((block) => block.parts('elements'));
  const page = elements.find((one) => one.text('value') === 'Uptime-Kuma')?.text('url');
  const groups = at === 2 ? lines[0] : elements.find((one) => one.text('type') === 'mrkdwn')?.text('text');
  const place = page ?? (groups?.startsWith('_') ? groups : '');
  const resolved = card.has('color') ? isGreen(card) : state === up;
  return uncertainAlert(`monitor ${name}${place && `\n${place}`}`, resolved);
}

/** A custom template can have the state anywhere, or nowhere. */
function templateAlert(text: string): Reading {
  const [isDown, isUp] = [text.includes(down), text.includes(up)];
  if (isDown === isUp) return {};
  return uncertainAlert(`monitor ${text.replaceAll(isUp ? up : down, '')}`, isUp);
}
