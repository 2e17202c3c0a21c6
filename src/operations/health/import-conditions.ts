import type { Condition } from '../../node/conditions/conditions.js';

/** An import from the browser can run for hours, long after its owner has closed the page. */
export function importConditions(isUnfinished: boolean): Condition[] {
  if (!isUnfinished) return [];
  return [
    {
      id: 'IMPORT_FAILED',
      severity: 'warning',
      nodeId: '',
      message: 'An import has failed or was interrupted, so some people or messages may be missing.',
      remedy: 'Ask an owner to resume or cancel it under Admin → Import.',
    },
  ];
}
