// The server can't read keys, so it checks only their size and the form of their names.
import { ChatError } from '../../../chat/errors/chat-error.js';
import { historyInbox, maxOpaqueBytes } from '../../../model/content/encryption.js';
import type { DeviceKeys } from './tables.js';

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
  checkOpaque(keys, maxOpaqueBytes.key);
  checkOpaque(fallbackKey, maxOpaqueBytes.key);
  return { deviceId, keys, fallbackKey };
}
