import { urgentSummary } from '../../client-node/urgent-text.js';
import type { Message } from '../../client/types.js';
import { row, type Row } from '../render/row.js';
import { wrap } from '../render/text.js';

/** The state of an urgent message. No rows for other messages. */
export function urgentRows({ content, deleted }: Message, columns: number): readonly Row[] {
  if (content?.type !== 'urgent' || deleted) return [];
  return wrap(`! urgent, ${urgentSummary(content)}`, columns).map((line) =>
    row(line, content.state === 'open' ? { tone: 'bad', bold: true } : { dim: true }),
  );
}
