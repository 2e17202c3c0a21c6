import type { ChatClient } from '../chat-client.js';
import { buildOutline } from './build-outline.js';
import { outlineHtml } from './outline-html.js';
import { outlineMarkdown } from './outline-markdown.js';
import { readPeriod } from './read-period.js';
import type { TranscriptRequest } from './transcript.js';

/**
 * The parts of a transcript for people. It reads the whole period first, because the title block names the participants,
 * and replies stand with their threads. Marks nothing as read. Throws ClientError, or the signal's reason.
 */
export async function* transcriptDocument(
  client: ChatClient,
  request: TranscriptRequest,
  { signal = new AbortController().signal }: { readonly signal?: AbortSignal } = {},
): AsyncGenerator<string> {
  const { timeZone = new Intl.DateTimeFormat().resolvedOptions().timeZone } = request;
  const content = await readPeriod(client, request, signal);
  const outline = buildOutline(content, { ...request, timeZone, now: client.clock.time() });
  yield* request.format === 'html' ? outlineHtml(outline) : outlineMarkdown(outline);
}
