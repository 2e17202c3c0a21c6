// A team lives through a seeded incident. After each step someone sends, and both halves of G18 are checked: members read
// all that they may, and the library itself finds nothing more with anyone else's keys.
import { expect, it } from 'vitest';
import { ciphertextsOf, probeKeys } from '../../robustness/clients/encryption/key-probe.js';
import { Random } from '../../robustness/random.js';
import { AdminClient } from '../../src/client/rpc/admin-client.js';
import { clientOf } from '../testkit/client/chat-user.js';
import { CommandLine } from '../testkit/cli/command-line.js';
import { EncryptingDevice } from '../testkit/client/encrypting-device.js';
import { howOften } from '../testkit/runner/how-often.js';
import { startServer } from '../testkit/server/running-server.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';

type Person = {
  readonly name: string;
  /** Has the current recovery key, even once it is signed out. */
  first: EncryptingDevice;
  devices: EncryptingDevice[];
  state: 'member' | 'outside' | 'disabled' | 'takenOver';
  impostor?: EncryptingDevice;
  /** The texts that the person must be able to read, and those that their keys may open. */
  must: string[];
  may: string[];
};

type Step = { whom: () => Person[]; act: (person: Person, label: string) => Promise<unknown> };

/** Ann is the admin, and the only one who always stays a member. */
async function incident(seed: number) {
  const random = new Random(seed);
  const sharesHistory = seed % 2 === 0;
  const { address, configPath } = await startServer();
  const people: Person[] = [];
  for (const name of ['ann', 'ben', 'cleo', 'dan']) {
    const first = await EncryptingDevice.setUp([address], name);
    people.push({ name, first, devices: [first], state: 'member', must: [], may: [] });
  }
  const [ann, ...others] = people;
  await new CommandLine(await temporaryFolder(), address).run([
    'admin',
    'role',
    'ann',
    'owner',
    '--config',
    configPath,
  ]);
  const { client } = await ann.first.signInElsewhere();
  const admin = AdminClient.of(client);
  const { id } = await ann.first.encryption.createChannel({
    title: 'Breach',
    usernames: others.map(({ name }) => name),
    history: sharesHistory ? 'all' : 'sinceJoining',
  });
  for (const { first } of others) await first.encryption.members(id);
  const sent: string[] = [];
  const ended: { device: EncryptingDevice; may: string[] }[] = [];
  const having = (state: Person['state'], among = others) => among.filter((one) => one.state === state);
  const end = ({ may }: Person, devices: EncryptingDevice[]) =>
    ended.push(...devices.map((device) => ({ device, may: [...may] })));
  const admit = (person: Person) => {
    person.state = 'member';
    if (sharesHistory) [person.must, person.may] = [[...sent], [...sent]];
  };

  /** The sender checks with people outside Holdfast, and so accepts only their real keys. */
  async function send(device: EncryptingDevice, text: string) {
    for (const { first, name } of having('takenOver'))
      await expect(
        device.encryption.openDirect(first.saved.username),
        `${text}: ${name}`,
      ).rejects.toMatchObject({ reason: 'ENCRYPTION_IDENTITY_CHANGED' });
    for (const member of await device.encryption.members(id)) {
      const { state } = people.find(({ name }) => name === member.username);
      expect(member.standing === 'disabled', text).toBe(state === 'disabled');
      if (member.needsDecision)
        await device.encryption[state === 'member' ? 'confirm' : 'exclude'](id, member);
    }
    await device.say(id, text);
    sent.push(text);
    for (const { must, may } of having('member', people)) for (const list of [must, may]) list.push(text);
  }

  async function check(step: string) {
    const ciphertexts = await ciphertextsOf(client, id);
    const expectNoMore = async (device: EncryptingDevice, may: string[], isSignedIn: boolean) => {
      if (sent.every((text) => may.includes(text))) return;
      const { folder, saved } = device;
      const opened = await probeKeys(
        { folder, ...saved },
        isSignedIn ? device.client : undefined,
        ciphertexts,
      );
      expect(
        opened.filter((text) => !may.includes(text)),
        `${step}: ${saved.username}`,
      ).toEqual([]);
    };
    for (const { name, devices, must, may, impostor } of people) {
      for (const device of devices) {
        device.encryption.noteKeys();
        const read = must.length > 0 ? await device.read(id) : [];
        expect(
          must.filter((text) => !read.includes(text)),
          `${step}: ${name}`,
        ).toEqual([]);
        await expectNoMore(device, may, true);
      }
      if (impostor) await expectNoMore(impostor, [], true);
    }
    for (const { device, may } of ended) await expectNoMore(device, may, false);
  }

  const members = () => having('member', people);
  const steps: Record<string, Step> = {
    newDevice: {
      whom: members,
      act: async ({ devices, first }) => devices.push(await first.recoverElsewhere()),
    },
    signOut: {
      whom: members,
      act: async (person) => {
        const device = person.devices.shift();
        await clientOf([address]).as(device.saved.token).logOut();
        end(person, [device]);
        if (person.devices.length === 0) person.devices.push(await person.first.recoverElsewhere());
      },
    },
    rollBack: {
      whom: members,
      act: async ({ devices, first }, label) => {
        const device = random.pick(devices);
        await send(device, `${label}, before`);
        const restore = await device.snapshot();
        // A device that comes and goes makes the sender deliver a new key.
        await (await first.recoverElsewhere()).client.logOut();
        await send(device, `${label}, forgotten`);
        await restore();
        await send(device, `${label}, restored`);
      },
    },
    takeOver: {
      whom: () => having('member'),
      act: async (person, label) => {
        person.impostor = await person.first.signInElsewhere();
        await person.impostor.encryption.reset();
        person.state = 'takenOver';
        const borrowed = await random.pick(members()).first.recoverElsewhere();
        await send(borrowed, `${label}, from a new device`);
        await borrowed.client.logOut();
      },
    },
    takeBack: {
      whom: () => having('takenOver'),
      act: async (person, label) => {
        const [device] = person.devices;
        await device.client.revokeOtherSessions();
        device.recoveryKey = await device.encryption.reset();
        end(person, person.devices.splice(1));
        Object.assign(person, { first: device, impostor: undefined });
        admit(person);
        await send(ann.devices[0], `${label}, accepted`);
      },
    },
    disable: {
      whom: () => having('member'),
      act: async (person) => {
        await admin.disable(person.name);
        end(person, person.devices.splice(0));
        person.state = 'disabled';
      },
    },
    enable: {
      whom: () => having('disabled'),
      act: async (person) => {
        await admin.enable(person.name);
        person.devices.push(await person.first.recoverElsewhere());
        person.state = 'member';
      },
    },
    leave: {
      whom: () => having('member'),
      act: async (person) => {
        await person.devices[0].client.groups.leave(id);
        Object.assign(person, { state: 'outside', must: [] });
      },
    },
    join: {
      whom: () => having('outside'),
      act: async (person) => {
        await random
          .pick(ann.devices)
          .client.groups.addMembers({ conversationId: id, usernames: [person.name] });
        admit(person);
      },
    },
  };

  const left = Array.from({ length: howOften(1, 3) }, () => Object.keys(steps)).flat();
  while (left.length > 0) {
    const name = random.pick(left.filter((one) => steps[one].whom().length > 0));
    left.splice(left.indexOf(name), 1);
    const { whom, act }: Step = steps[name];
    const person = random.pick(whom());
    const label = `${sent.length} ${name} ${person.name}`;
    await act(person, label);
    await send(random.pick(random.pick(members()).devices), label);
    await check(label);
  }
  return { sent, read: await (await ann.first.recoverElsewhere()).read(id) };
}

it.each(Array.from({ length: howOften(2, 4) }, (_, i) => i + 1))(
  'members read everything, and nobody else gets a key (G18): seed %i',
  { timeout: howOften(240_000, 900_000) },
  async (seed) => {
    const { sent, read } = await incident(seed);
    expect(read).toEqual(sent);
  },
);
