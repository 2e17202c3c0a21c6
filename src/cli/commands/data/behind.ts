import type { Behind } from '../../../server/operator/data-source.js';

export function behindWarning({ nodeId, lastWriteTime }: Behind): string {
  return (
    `Warning: ${nodeId} is stopped or has no majority, so its copy may be behind. ` +
    `Its last write is from ${new Date(lastWriteTime).toISOString()}; later ones may be missing.`
  );
}

/** Fields for --json; none for data that a majority has confirmed. */
export function behindJson(behind: Behind | undefined): { may_be_behind?: true; last_write_time?: string } {
  return behind ? { may_be_behind: true, last_write_time: new Date(behind.lastWriteTime).toISOString() } : {};
}
