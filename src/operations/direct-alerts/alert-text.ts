import type { Condition } from '../../node/conditions/conditions.js';
import type { Outage } from './outage.js';

/** The id of the problem of a server that exits. It is never in the list of conditions. */
export const stoppedId = 'SERVER_STOPPED';

export type Problem = Pick<Condition, 'id' | 'nodeId' | 'message' | 'remedy'>;

/** `workspace`: its host name. `nodeId`: undefined for a single server. */
export type AlertOrigin = { readonly workspace: string; readonly nodeId: string | undefined };

export type AlertText = { readonly title: string; readonly paragraphs: readonly string[] };

/** In English, like the conditions. It claims only what this server can see. */
export function alertText(
  { workspace, nodeId }: AlertOrigin,
  { since, reminders, isOver }: Outage,
  problems: readonly Problem[],
): AlertText {
  const server = nodeId ?? 'the server';
  const start = `${new Date(since).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  const title = (state: string): string => `Holdfast at ${workspace}: ${server} ${state}`;
  if (isOver)
    return {
      title: title('is working again'),
      paragraphs: [
        `The outage that ${server} reported at ${start} is over, and messages can be saved again.`,
        'Run "holdfast status" to check for remaining problems.',
      ],
    };
  const has = (id: string): boolean => problems.some((one) => one.id === id);
  const outage = has('NO_MAJORITY') ? 'cannot reach a majority of the nodes' : 'cannot save messages';
  return {
    title: title(has(stoppedId) ? 'has stopped' : outage),
    paragraphs: [
      ...problems.map(({ message, remedy }) => `${message} ${remedy}`.trim()),
      nodeId === undefined
        ? 'Messages and pages are not being delivered.'
        : `This is only what ${nodeId} can see. The other nodes may still be working. If they are not, messages and pages are not being delivered. Run "holdfast status" on another node to find out.`,
      ...(reminders > 0 ? [`This is a reminder. The outage was first reported at ${start}.`] : []),
    ],
  };
}
