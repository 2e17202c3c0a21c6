import type { Condition } from '../health/conditions.js';

const manual = 'See "When deleted data leaves the disk" in docs/admin/storage.md.';

/** `obstacle`: a clause, if the cause is known. */
export function erasureOverdue(nodeId: string, place: string, obstacle: string | undefined): Condition {
  return {
    ...{ id: 'ERASURE_OVERDUE', severity: 'warning', nodeId },
    message: `Deleted data is still in ${place}${obstacle === undefined ? '' : `, because ${obstacle}`}.`,
    remedy: `Erasure continues by itself once the cause is fixed. ${manual}`,
  };
}

export function indexNotErased(nodeId: string): Condition {
  return {
    ...{ id: 'INDEX_NOT_ERASED', severity: 'warning', nodeId },
    message: 'The search index cannot be updated, so it may still contain words of deleted messages.',
    remedy: 'The log names the cause. Fix it, or stop the server and empty its folder "search".',
  };
}

export function filesNotErased(nodeId: string, jobs: readonly string[]): Condition {
  return {
    ...{ id: 'FILES_NOT_ERASED', severity: 'warning', nodeId },
    message: `Packs and uploaded files may still contain deleted data, because these background jobs keep failing: ${jobs.join(', ')}.`,
    remedy: `The log names the cause. Erasure continues by itself once it is fixed. ${manual}`,
  };
}

/** `names`: in `server_data`. */
export function oldCopyKept(nodeId: string, names: readonly string[]): Condition {
  return {
    ...{ id: 'OLD_COPY_KEPT', severity: 'warning', nodeId },
    message: `The data folder has old copies of the data, from which deleted messages are never erased: ${names.join(', ')}.`,
    remedy: `Delete them once you have a newer backup, or move them to your backups. ${manual}`,
  };
}
