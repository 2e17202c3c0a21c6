import { ClientError, hasReason } from '../../../src/client/client-error.js';
import type { EncryptedWorkload } from './encrypted-workload.js';
import type { Device, Person } from './team.js';

/**
 * Backs up, plays `between`, restores, and then does what people have to do after a restore. Removals and sign-outs that
 * a remaining device has seen are left to that device.
 */
export async function acrossRestore(
  workload: EncryptedWorkload,
  service: { backUp(): Promise<void>; between(): Promise<void>; restore(): Promise<void> },
): Promise<void> {
  const { team, people } = workload;
  const lookAround = async (devices: readonly Device[]) => {
    for (const device of devices) await team.on(device, async ({ encryption }) => encryption.status());
  };
  await lookAround(team.devicesOf(...people));
  await team.record({ op: 'backUp' }, async () => service.backUp());
  const recoveryKeys = new Map(people.map((person) => [person, person.recoveryKey]));
  await service.between();
  await workload.probeAll();
  const devices = team.devicesOf(...people);
  const witness = workload.owner;
  await lookAround(devices);
  for (const place of team.places) await team.review(witness, place);
  for (const device of devices) await team.restart(device, 0);
  await team.record({ op: 'restore' }, async () => service.restore());

  const returnTo = async (person: Person) => {
    const own = devices.filter((device) => device.person === person);
    const wasReset = person.recoveryKey !== recoveryKeys.get(person);
    person.recoveryKey = recoveryKeys.get(person) ?? '';
    const signedOut: Device[] = [];
    for (const device of own) {
      await team.restart(device);
      await lookAround([device]).catch((error: unknown) => {
        if (!(error instanceof ClientError) || !error.sessionOver) throw error;
        signedOut.push(device);
      });
    }
    for (const [i, device] of signedOut.entries()) {
      await team.signIn(person, device);
      if (i === 0 && signedOut.length === own.length)
        await team.on(device, async ({ client }) => client.revokeOtherSessions());
      if (!wasReset) await workload.recover(device);
    }
    const [first] = own.toSorted((a, b) => Number(signedOut.includes(a)) - Number(signedOut.includes(b)));
    if (!wasReset || !first) return;
    // The retired keys still open the backup.
    await team
      .on(first, async ({ encryption }) => encryption.recover(person.recoveryKey))
      .catch((error: unknown) => {
        if (!hasReason(error, 'ENCRYPTION_IDENTITY_RETIRED')) throw error;
      });
    await workload.reset(first);
  };
  for (const person of people) await returnTo(person);

  for (const place of team.places) {
    const listed = await team.on(witness, async ({ encryption }) => encryption.members(place.id));
    for (const person of people.slice(1)) {
      const { standing = 'removed' } = listed.find(({ username }) => username === person.username) ?? {};
      // An addition since the backup is lost.
      if (standing === 'removed' && place.members.delete(person))
        team.note({ op: 'remove', person: person.username, place: place.name });
    }
    // The owner's statements count only once somebody has confirmed a new identity.
    for (const person of [...place.members].toReversed())
      for (const device of team.devicesOf(person).slice(0, 1)) await team.review(device, place);
    await team.review(witness, place);
    await team.send(team.random.pick(team.devicesOf(...place.members)), place);
  }
  await workload.probeAll();
  // Whoever is added again must not be shown the messages from meanwhile.
  for (const { id, members } of team.places.filter(({ name }) => name !== 'direct'))
    for (const { username } of people.filter((person) => !members.has(person)))
      await team
        .on(witness, async ({ client }) => client.groups.removeMember({ conversationId: id, username }))
        .catch((error: unknown) => {
          if (!hasReason(error, 'MEMBER_NOT_FOUND')) throw error;
        });
}
