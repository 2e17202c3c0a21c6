// A device that is restored from a snapshot would use positions of its keys again, and recipients would reject what it
// sends. So the servers keep a random mark for each session, which the device replaces whenever it has encrypted anything.
import { EncryptionService } from '../../api/holdfast/v1/encryption_pb.js';
import type { Device } from './device.js';
import { outdated } from './errors.js';

/** Requests in a row whose responses can be lost. After more, the device may get new keys without need. */
const maxUnconfirmed = 20;

/**
 * Call this before anything that the library has encrypted leaves the device. Throws ENCRYPTION_OUTDATED if the device was
 * rolled back, and the caller has to encrypt again.
 */
export async function releaseCiphertext(device: Device): Promise<void> {
  await device.save();
  const { marks: previous = [] } = await device.existingRecord();
  const next = device.failover.parts.random.id();
  await device.update({ marks: [...previous.slice(0, maxUnconfirmed), next] });
  const { mark } = await device.call(EncryptionService.method.advanceDevice, { previous, next });
  if (await renewIfRolledBack(device, mark)) throw outdated();
  await device.update({ marks: [next] });
}

/** `mark`: the servers'. Returns whether this has become a new device, which `OwnIdentity.refresh` publishes. */
export async function renewIfRolledBack(device: Device, mark: string): Promise<boolean> {
  const { marks = [] } = await device.existingRecord();
  if (mark === '' || marks.includes(mark)) return false;
  const keys = await (await device.reader()).exportRoomKeys(() => true);
  await device.renew({ marks: [mark] });
  await (await device.writer()).importExportedRoomKeys(keys, () => undefined);
  await device.save();
  return true;
}
