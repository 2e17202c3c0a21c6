// The server can't read keys, so it checks only their size and the form of their names.
import { ChatError } from '../../../chat/errors/chat-error.js';
import { historyInbox } from '../../../model/content/encryption.js';
import type { DeviceKeys } from './tables.js';

export const maxBytes = { key: 4 * 1_024, dehydrated: 16 * 1_024, document: 32 * 1_024 };
/** Items, keys or people in one request. */
export const maxBatch = 100;

export const keyNamePattern = /^[\w+/-]{1,64}$/;

/** Like the other functions here, throws ENCRYPTION_INVALID. */
export function checkName(name: string): void {
  if (!keyNamePattern.test(name)) throw new ChatError('ENCRYPTION_INVALID');
}

export function checkOpaque(value: string, limit: number): void {
  if (value === '' || Buffer.byteLength(value) > limit) throw new ChatError('ENCRYPTION_INVALID');
}

export function checkBatch({ length }: readonly unknown[]): void {
  if (length > maxBatch) throw new ChatError('ENCRYPTION_INVALID');
}

/** Returns only the fields that are stored. */
export function checkedDevice(device: DeviceKeys | undefined): DeviceKeys {
  if (!device || device.deviceId === historyInbox) throw new ChatError('ENCRYPTION_INVALID');
  const { deviceId, keys, fallbackKey } = device;
  checkName(deviceId);
  checkOpaque(keys, maxBytes.key);
  checkOpaque(fallbackKey, maxBytes.key);
  return { deviceId, keys, fallbackKey };
}
