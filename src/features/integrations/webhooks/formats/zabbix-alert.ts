import { blocksText } from '../../../../model/slack/blocks.js';
import { threadNote, type Reading, type ToolRequest } from './tool-request.js';
import { singleAlert } from '../../../paging/alerts/alert-event.js';

const recoveryColor = '#009900';
/** From "Not classified" to "Disaster". The action in Zabbix decides which severities are sent, so all of them fire. */
const severityColors = ['#97AAB3', '#7499FF', '#FFC859', '#FFA059', '#E97659', '#E45959'];

/** Zabbix's Slack media type. The card of a trigger's problem, and that of its recovery, link to the problem's event. */
export function zabbixAlert({ payload, card }: ToolRequest): Reading {
  const [link, color] = [card.text('title_link'), card.text('color')];
  const isReply = payload.text('thread_ts') !== '';
  const [label] = payload.parts('blocks')[0]?.parts('elements') ?? [];
  if (isReply && label?.text('text') === 'Event update message')
    return threadNote(payload, blocksText(payload.parts('blocks')));

  const resolved = color === recoveryColor;
  const isOfTrigger = /\/tr_events\.php\?triggerid=\d+&eventid=\d+$/.test(link);
  // Any script can use these colors. Zabbix 7 also repeats the link as a button, and Zabbix 6 has a field for the time.
  const hasShape =
    card.parts('actions').some((action) => link !== '' && action.text('url') === link) ||
    card.parts('fields').some((field) => field.text('title') === 'Event time');
  if (!isOfTrigger && !(hasShape && (resolved || severityColors.includes(color)))) return undefined;
  const text = [card.text('text'), ...card.parts('fields').map((field) => field.text('value'))].join('\n');
  if (isReply && !resolved) return threadNote(payload, text);

  // The links of services and of internal problems are all alike.
  const event = isOfTrigger ? '' : /^Original problem ID: (\d+)$/m.exec(text)?.[1];
  if (event === undefined) return resolved ? { event: singleAlert(`zabbix ${link} ${text}`, true) } : {};
  const key = `zabbix ${link} ${event}`;
  // Each outage is another event, so its key also serves as its id.
  return { event: { ...singleAlert(key, resolved), ids: resolved ? [] : [key], hasUniqueIds: true } };
}
