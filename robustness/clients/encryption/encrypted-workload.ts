// Members and devices change one step at a time, and each step is repeated until it succeeds, so the history says who
// is entitled to what. Sends, edits and reads run beside these steps, and race with them.
import { setTimeout as sleep } from 'node:timers/promises';
import { ClientError, hasReason } from '../../../src/client/client-error.js';
import { moment } from '../../moment.js';
import type { Random } from '../../random.js';
import type { App } from './app.js';
import { ciphertextsOf, probeKeys } from './key-probe.js';
import { Team, by, persist, type Device, type Person, type Place, type TeamSetup } from './team.js';

/** They are shuffled and used up like a deck of cards, so that a short run has each kind. */
const changes = [
  'add',
  'add',
  'add',
  'remove',
  'leave',
  'signIn',
  'signIn',
  'signOut',
  'revoke',
  'restart',
  'steal',
] as const;
type Change = (typeof changes)[number];

export const deckSize = changes.length;

const maxDevices = 3;
/** A removal that took longer may have left an attempt on a stopped node, which would undo the next addition. */
const quickRemoval = 1_000;
const longestFault = 90_000;

/** People talk in encrypted conversations while members and devices come and go (G18). */
export class EncryptedWorkload {
  readonly team: Team;
  /** The first one owns the conversations, and never leaves them. */
  readonly people: readonly Person[];
  /** Of its own, so that the order of the changes doesn't depend on timing. */
  private readonly shuffler: Random;
  private deck: Change[] = [];
  /** By place and person. */
  private readonly absentUntil = new Map<string, number>();
  private readonly stolen = new Set<Device>();
  private edits: { readonly person: Person; readonly edit: (editor: Device) => Promise<void> }[] = [];

  constructor(setup: TeamSetup, accounts: readonly Pick<Person, 'username' | 'password'>[]) {
    this.shuffler = setup.random.fork('changes');
    this.team = new Team(setup);
    this.people = accounts.map((account) => ({ ...account, recoveryKey: '', identities: [] }));
  }

  /** One of the owner's devices. */
  get owner(): Device {
    return this.team.random.pick(this.team.devicesOf(...this.people.slice(0, 1)));
  }

  /** Before any fault. */
  async prepare(): Promise<void> {
    const { team, people } = this;
    for (const person of people) {
      const device = await team.signIn(person);
      await team.record({ op: 'recover', ...by(device) }, async () => {
        person.recoveryKey = await team.on(device, async ({ encryption }) => encryption.setUp());
      });
      device.isReady = true;
    }
    for (const name of ['all', 'sinceJoining', 'direct'] as const) {
      const start = moment();
      const members = people.slice(0, name === 'direct' ? 2 : 3);
      const usernames = members.slice(1).map(({ username }) => username);
      const { id } = await team.on(this.owner, async ({ encryption }) =>
        name === 'direct'
          ? encryption.openDirect(usernames.join())
          : encryption.createChannel({ title: name, history: name, usernames }),
      );
      team.places.push({ name, id, members: new Set(members) });
      for (const { username: person } of members) team.note({ op: 'add', person, place: name }, start);
    }
  }

  /** Makes changes while `goesOn` allows it. `pause`: average milliseconds between two changes, and two other steps. */
  async play(goesOn: (changeCount: number) => boolean, pause: number): Promise<void> {
    const { random } = this.team;
    const done = new AbortController();
    const talk = async () => {
      while (!done.signal.aborted) await Promise.all([this.talk(), sleep(random.int(0, 2 * pause))]);
    };
    const talking = talk();
    try {
      for (let count = 0; goesOn(count); count += 1) {
        if (this.deck.length === 0) this.deck = this.shuffler.pickSome(changes, Infinity);
        await this.change(this.deck.pop() ?? 'add');
        await sleep(random.int(0, 2 * pause));
      }
    } finally {
      done.abort();
      await talking;
      // After a restore, their numbers would mean other messages.
      this.edits = [];
    }
  }

  /** Every device, and a new one for each person, reads everything. */
  async finish(): Promise<void> {
    const { team } = this;
    for (const place of team.places) await this.sendIn(place);
    // Before the reads, which would move keys around.
    await this.probeAll();
    for (const person of this.people) {
      await this.recover(await team.signIn(person));
      for (const device of team.devicesOf(person).toReversed())
        for (const place of this.placesOf(person)) await team.read(device, place, 'listAll').catch(recorded);
    }
    team.note({ op: 'finish' });
  }

  /** Tries the keys of each ended device, and of one device of each person. */
  async probeAll(): Promise<void> {
    const { team } = this;
    const current = this.people.map((person) => team.random.pick(team.devicesOf(person)));
    const ended = team.devices.filter(({ apps }) => apps.length === 0);
    for (const place of team.places) await this.probe([...current, ...ended], place);
  }

  async recover(device: Device): Promise<void> {
    await this.team.record({ op: 'recover', ...by(device) }, async () =>
      this.team.on(device, async ({ encryption, options }) =>
        encryption.recover(device.person.recoveryKey, options),
      ),
    );
    device.isReady = true;
  }

  /** Replaces the identity. The person's other devices then get the new keys. */
  async reset(device: Device, stolen?: Device): Promise<void> {
    const { team } = this;
    const { person } = device;
    const sessionId = stolen && (await this.sessionOf(stolen));
    const others = team.devices.filter(
      (one) => one.person === person && one !== device && one.apps.length > 0,
    );
    for (const other of others) other.isReady = false;
    await team.record({ op: 'reset', ...by(device), ...(stolen && { stolen: stolen.name }) }, async () => {
      person.recoveryKey = await team.on(device, async ({ encryption, options }) =>
        sessionId ? encryption.reportStolen(sessionId, options) : encryption.reset(options),
      );
    });
    device.isReady = true;
    if (stolen) {
      this.stolen.add(stolen);
      await team.restart(stolen, 0);
    }
    for (const other of others) if (other !== stolen) await this.recover(other);
  }

  placesOf(person: Person): Place[] {
    return this.team.places.filter(({ members }) => members.has(person));
  }

  private async talk(): Promise<void> {
    const { team } = this;
    const { random } = team;
    const action = random.weighted({ send: 4, edit: 1, read: 3 });
    const pending = action === 'edit' ? this.edits.pop() : undefined;
    const place = random.pick(team.places);
    const [device] = random.pickSome(team.devicesOf(...(pending ? [pending.person] : place.members)), 1);
    if (!device) return;
    try {
      if (pending) await pending.edit(device);
      else if (action === 'read') await team.read(device, place, 'list');
      else this.edits.push({ person: device.person, edit: await team.sendDraft(device, place) });
    } catch {
      recorded();
    }
  }

  private async change(change: Change): Promise<void> {
    const { team } = this;
    const { random } = team;
    if (change === 'add' || change === 'remove' || change === 'leave') return this.changeMembers(change);
    const person = random.pick(this.people);
    const [device, other] = random.pickSome(team.devicesOf(person), 2);
    if (!device) throw new Error(`${person.username} has no device`);
    if (change === 'signIn') {
      if (team.devicesOf(person).length < maxDevices) await this.recover(await team.signIn(person));
    } else if (change === 'restart') {
      const place = random.pickSome(this.placesOf(person), 1)[0];
      const restart = async () =>
        team.record({ op: 'restart', ...by(device) }, async () => team.restart(device));
      await Promise.all([
        place && team.send(device, place).catch(recorded),
        sleep(random.int(0, 150)).then(restart),
      ]);
    } else if (change === 'steal') {
      const reporter = other ?? (await team.signIn(person));
      if (!other) await this.recover(reporter);
      await this.reset(reporter, device);
      // Until a member has confirmed the new identity, nobody accepts the person's changes of members.
      for (const place of this.placesOf(person)) await this.sendIn(place, person);
    } else await this.endDevice(device, change, other);
  }

  private async endDevice(
    device: Device,
    op: 'signOut' | 'revoke',
    other: Device | undefined,
  ): Promise<void> {
    const { team } = this;
    const { person } = device;
    const sessionId = await this.sessionOf(device);
    const revoker = op === 'revoke' ? (other ?? (await team.signIn(person))) : undefined;
    device.isReady = false;
    await team.record({ op, ...by(device) }, async () =>
      team.on(revoker ?? device, async ({ client }) =>
        revoker ? client.revokeSession(sessionId) : client.logOut(),
      ),
    );
    await team.restart(device, 0);
    // If it was the last device, only the dehydrated one gets this message's key.
    for (const place of team.random.pickSome(this.placesOf(person), 1)) await this.sendIn(place);
    if (!other) await this.recover(revoker ?? (await team.signIn(person)));
  }

  private async changeMembers(op: 'add' | 'remove' | 'leave'): Promise<void> {
    const { team } = this;
    const choices = team.places
      .filter(({ name }) => name !== 'direct')
      .flatMap((place) =>
        this.people.slice(1).map((person) => ({ place, person, key: `${place.id} ${person.username}` })),
      )
      .filter(({ place, person }) => place.members.has(person) !== (op === 'add'))
      .filter(({ key }) => (this.absentUntil.get(key) ?? 0) < moment());
    const [choice] = team.random.pickSome(choices, 1);
    if (!choice) return;
    const { place, person, key } = choice;
    const { username } = person;
    const own = team.random.pick(team.devicesOf(person));
    const remove = async ({ client }: App) =>
      client.groups.removeMember({ conversationId: place.id, username });
    if (op === 'add') await this.probe([own], place);
    else place.members.delete(person);
    const racing = sleep(team.random.int(0, 100)).then(async () => this.sendIn(place));
    const start = moment();
    await team.record({ op, person: username, place: place.name }, async () => {
      if (op === 'add') await this.add(person, place);
      else if (op === 'remove') await team.on(this.owner, remove);
      else await team.on(own, async ({ client }) => client.groups.leave(place.id));
    });
    if (op === 'add') place.members.add(person);
    else if (moment() - start > quickRemoval) this.absentUntil.set(key, moment() + longestFault);
    await racing;
    if (op !== 'add') await this.sendIn(place);
  }

  private async add({ username }: Person, place: Place): Promise<void> {
    const { team } = this;
    const device = team.random.pick(team.devicesOf(...place.members));
    const request = { conversationId: place.id, usernames: [username] };
    await team.on(device, async ({ client, encryption }) => {
      try {
        await client.groups.addMembers(request);
      } catch (error) {
        if (!hasReason(error, 'ENCRYPTION_IDENTITY_CHANGED')) throw error;
        const shown = await encryption.person(username);
        const identity =
          this.people.find((one) => one.username === username)?.identities.indexOf(shown.key) ?? -1;
        team.note({
          op: 'decide',
          ...by(device),
          place: place.name,
          about: username,
          standing: 'changed',
          identity,
        });
        await encryption.accept(shown);
        await client.groups.addMembers(request);
      }
    });
    await team.review(device, place);
  }

  private async sendIn(place: Place, except?: Person): Promise<void> {
    const { team } = this;
    const devices = team.devicesOf(...[...place.members].filter((person) => person !== except));
    for (const device of team.random.pickSome(devices, 1)) await team.send(device, place).catch(recorded);
  }

  private async probe(devices: readonly Device[], place: Place): Promise<void> {
    const { team } = this;
    const ciphertexts = await team.on(this.owner, async ({ client }) => ciphertextsOf(client, place.id));
    for (const device of devices) {
      const keys = { folder: device.folder, accountId: device.saved.accountId };
      // The keys of a stolen device must be useless even with the account's later backup.
      const { saved } = this.stolen.has(device) ? team.random.pick(team.devicesOf(device.person)) : device;
      const probe = async () =>
        probeKeys(keys, team.client.as(saved.token), ciphertexts).catch(async (error: unknown) => {
          if (!(error instanceof ClientError) || !error.sessionOver) throw error;
          return probeKeys(keys, undefined, ciphertexts);
        });
      await team.record({ op: 'probe', ...by(device), place: place.name }, async () => ({
        opened: await persist(probe),
      }));
    }
  }

  private async sessionOf(device: Device): Promise<string> {
    const sessions = await this.team.on(device, async ({ client }) => client.listSessions());
    return sessions.find(({ current }) => current)?.id ?? '';
  }
}

/** For a failure that is in the history, where the checker judges it. */
function recorded(): void {
  // Nothing else to do.
}
