import type { PayloadPart } from '../../../../model/slack/payload-part.js';
import { PayloadError } from '../../bots/payloads/payload.js';
import { alertIn, toolNamedBy } from './monitoring-tools.js';
import { textWithoutButtons } from '../../bots/payloads/slack-text.js';
import type { IncomingPost } from './incoming-post.js';

/**
 * Reads a request in the form of Slack's incoming webhooks. Ignores `channel`, `username` and icons: a bot has one group and
 * one name. Never fetches a picture. Throws PayloadError.
 */
export async function slackPost(payload: PayloadPart, userAgent = ''): Promise<IncomingPost> {
  const tool = toolNamedBy(userAgent);
  // A refusal would only reach the tool's log.
  const unreadable =
    tool && `${tool} sent an alert with no text that Holdfast can display. Check ${tool} for details.`;
  const text = (await textWithoutButtons(payload)) || unreadable;
  if (text === '') {
    const problem = 'the payload has nothing to display: add text, attachments or blocks';
    throw new PayloadError(problem, 'missing_text_or_fallback_or_attachments');
  }
  const thread = payload.text('thread_ts');
  if (!/^\d{0,15}$/.test(thread)) throw new PayloadError('thread_ts must be the number of a message');
  return { text, ...alertIn(payload, userAgent), thread: Number(thread) };
}
