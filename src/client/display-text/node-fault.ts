import { t } from '../../model/i18n/client-messages.js';
import type { ClusterNode } from '../types.js';

/** The state of a node whose disk keeps it from taking part, in two words. */
export const faultNames = { 'disk-full': 'disk full', 'disk-failing': 'disk failing' };

/** Says why a node takes no part and what to do about it. Undefined if it does, or does not know. */
export function faultText({ id, fault, diskFreeBytes = 0 }: ClusterNode): string | undefined {
  if (fault === undefined) return undefined;
  if (fault === 'disk-failing') return t('faults.failing', { id });
  return t('faults.full', { id, free: `${(diskFreeBytes / 1_048_576).toFixed(0)} MiB` });
}
