import { noJsonFields, type AlertFields, type JsonFields } from '../../../../model/content/integrations.js';
import { shownText } from '../../../../model/markup/markup-node.js';
import { nodesOfLine } from '../../../../model/markup/parse-markup.js';
import { payloadOf } from '../../bots/payloads/payload.js';
import { alertmanagerPost, isAlertmanagers } from './alertmanager-post.js';
import type { IncomingPost } from './incoming-post.js';
import { jsonPost } from './json-post.js';
import { slackPost } from './slack-post.js';
import { isFromSns, snsPost } from './sns-post.js';
import { isUptimeKumas, uptimeKumaPost } from './uptime-kuma-post.js';

/** Reads the JSON of a request to a webhook's URL, in whichever format it is. Throws PayloadError. */
export async function postIn(
  payload: unknown,
  userAgent = '',
  jsonFields: JsonFields = noJsonFields,
): Promise<IncomingPost> {
  const picked = jsonPost(payload, jsonFields);
  if (picked) return picked;
  const part = payloadOf(payload);
  if (isAlertmanagers(part)) return alertmanagerPost(part);
  if (isFromSns(part)) return snsPost(part);
  return isUptimeKumas(part) ? uptimeKumaPost(part) : slackPost(part, userAgent);
}

/** The alerts that the rules see. There is at least one. */
export function alertsIn({ alerts = [], text }: IncomingPost): readonly AlertFields[] {
  if (alerts.length > 0) return alerts;
  const [line = ''] = text.slice(0, 500).split('\n', 1);
  return [{ title: shownText(nodesOfLine(line)), labels: [], links: [] }];
}
