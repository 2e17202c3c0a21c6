import type { PushPayload } from '../../../../model/push-payload.js';
import { oneLine } from '../content/one-line.js';

/** The JSON that a device receives. Every string is sanitized, so that no field can be forgotten. */
export function encodePayload(payload: PushPayload): string {
  return JSON.stringify(payload, (_, value: unknown) => (typeof value === 'string' ? oneLine(value) : value));
}
