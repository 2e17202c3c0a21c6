import { nodeName, type Condition } from '../conditions/conditions.js';

const manual = 'See "When deleted data leaves the disk" in docs/admin/storage.md.';

/** `obstacle`: a clause, if the cause is known. */
export function erasureOverdue(nodeId: string, place: string, obstacle: string | undefined): Condition {
  return {
    id: 'ERASURE_OVERDUE',
    severity: 'warning',
    nodeId,
    message: `Deleted data is still in ${place}${obstacle === undefined ? '' : `, because ${obstacle}`}.`,
    remedy: `Erasure resumes automatically once the cause is fixed. ${manual}`,
  };
}

export function indexNotErased(nodeId: string): Condition {
  return {
    id: 'INDEX_NOT_ERASED',
    severity: 'warning',
    nodeId,
    message: `The search index on ${nodeName(nodeId)} cannot be updated, so it may still contain words from deleted messages.`,
    remedy: 'Fix the cause shown in the log, or stop the server and empty its "search" folder.',
  };
}

export function filesNotErased(nodeId: string, jobs: readonly string[]): Condition {
  return {
    id: 'FILES_NOT_ERASED',
    severity: 'warning',
    nodeId,
    message: `Packs and uploaded files may still contain deleted data, because these background jobs keep failing on ${nodeName(nodeId)}: ${jobs.join(', ')}.`,
    remedy: `Fix the cause shown in the log. Erasure then resumes automatically. ${manual}`,
  };
}

/** `obstacle`: a clause. */
export function snapshotsNotErased(nodeId: string, obstacle: string): Condition {
  return {
    id: 'SNAPSHOTS_NOT_ERASED',
    severity: 'warning',
    nodeId,
    message: `Old daily snapshots may still contain deleted data, because ${obstacle}.`,
    remedy: `Fix the cause shown in the log, or delete "daily-snapshots" in the data folder. ${manual}`,
  };
}

/** `names`: in `server_data`. */
export function oldCopyKept(nodeId: string, names: readonly string[]): Condition {
  return {
    id: 'OLD_COPY_KEPT',
    severity: 'warning',
    nodeId,
    message: `The data folder on ${nodeName(nodeId)} contains old copies of the data, and deleted messages are never erased from them: ${names.join(', ')}.`,
    remedy: `Delete them once you have a newer backup, or move them to your backups. ${manual}`,
  };
}
