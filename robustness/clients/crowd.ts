import type { HistoryWriter } from '../history/history-writer.js';
import type { Transport } from '../history/transport-record.js';
import type { Random } from '../random.js';
import { AdminCaller } from './admin-caller.js';
import { Administrator } from './administrator.js';
import { Caller } from './caller.js';
import { ChangeCaller } from './change-caller.js';
import { ChangeFollower } from './change-follower.js';
import { Connections } from './connections.js';
import { DirectFollower } from './direct-follower.js';
import { Editor } from './editor.js';
import type { Follower } from './follower.js';
import { GroupCaller } from './group-caller.js';
import { GroupFollower } from './group-follower.js';
import { GroupPerson } from './group-person.js';
import { LibraryUser } from './library-user.js';
import { Newcomer } from './newcomer.js';
import { NodeChoice } from './node-choice.js';
import type { NodeAddresses } from './node-connection.js';
import { Person } from './person.js';
import { Recorder } from './recorder.js';
import { Visitor } from './visitor.js';

type Identity = { readonly username: string; readonly password: string };

export type CrowdSetup = {
  /** Name of the process, which must be unique. */
  readonly name: string;
  readonly history: HistoryWriter;
  readonly random: Random;
  readonly addresses: readonly NodeAddresses[];
  readonly transports: readonly Transport[];
  readonly libraryTransport: Transport;
  /** People with accounts. All processes use the same accounts. */
  readonly people: readonly Identity[];
  readonly visitors: number;
  /** Ids of the groups, which the first person owns. */
  readonly groups: readonly string[];
  /** People who change messages, with their conversations. */
  readonly editors: readonly (Identity & { readonly conversations: readonly string[] })[];
  readonly owner: Identity;
  /** The person whom the owner disables, enables and gives roles. Each process has a different one. */
  readonly subject: Identity;
  /** Milliseconds between two calls of one client, on average. */
  readonly pause: number;
};

const newcomers = 2;
const followers = 3;
const groupPeople = 4;
const groupFollowers = 2;
const changeFollowers = 2;
/** Milliseconds for followers to receive the last messages after the faults have ended. */
const patience = 60_000;

type Actor = { act(): Promise<void> };

/** Ids of conversations by username. */
type OfPeople = Readonly<Record<string, readonly string[]>>;

/** All clients in one process. */
export class Crowd {
  private readonly connections: Connections;
  private readonly actors: Actor[];
  private readonly pauses: Random[];
  private readonly following: Follower[];
  private readonly followingGroups: Follower[];
  private readonly followingChanges: Follower[];
  private readonly administrator: Administrator;
  private readonly library: LibraryUser;
  private readonly calmed = new AbortController();
  private readonly ended = new AbortController();
  private acting: Promise<unknown> = Promise.resolve();
  private streams: Promise<unknown> = Promise.resolve();

  constructor(private readonly setup: CrowdSetup) {
    const { name, addresses, transports, people, random, history } = setup;
    this.connections = new Connections(addresses, () => transports, random.fork('transports'));
    const recorder = new Recorder(name, history, this.connections);
    const names = people.map(({ username }) => username);
    const persons = people.map((identity) => {
      const own = random.fork(`${name} ${identity.username}`);
      const caller = new Caller(`${name}.${identity.username}`, recorder);
      const peers = names.filter((other) => other !== identity.username);
      return new Person(caller, identity, peers, new NodeChoice(own, addresses.length), own);
    });
    const strangers = Array.from({ length: newcomers }, (_, i) => {
      const own = random.fork(`${name} newcomer ${i}`);
      const caller = new Caller(`${name}.new${i}`, recorder);
      return new Newcomer(caller, random.pick(people), names, new NodeChoice(own, addresses.length), own);
    });
    const visitors = Array.from({ length: setup.visitors }, (_, i) => {
      const own = random.fork(`${name} visitor ${i}`);
      const caller = new Caller(`${name}.visitor${i}`, recorder);
      return new Visitor(caller, random.pick(people), new NodeChoice(own, addresses.length), own);
    });
    const [owner, ...others] = people;
    const grouped = [...(owner ? [owner] : []), ...random.pickSome(others, groupPeople - 1)].map(
      (identity) => {
        const own = random.fork(`${name} ${identity.username} in groups`);
        const client = `${name}.${identity.username}.groups`;
        const callers = { caller: new Caller(client, recorder), groups: new GroupCaller(client, recorder) };
        const nodes = new NodeChoice(own, addresses.length);
        return new GroupPerson(callers, identity, names, setup.groups, nodes, own);
      },
    );
    const editors = setup.editors.map(({ conversations, ...identity }) => {
      const own = random.fork(`${name} ${identity.username}`);
      const client = `${name}.${identity.username}`;
      const callers = { caller: new Caller(client, recorder), changes: new ChangeCaller(client, recorder) };
      return new Editor(callers, identity, conversations, new NodeChoice(own, addresses.length), own);
    });
    const own = random.fork(`${name} administrator`);
    this.administrator = new Administrator({
      caller: new Caller(`${name}.administrator`, recorder),
      admin: new AdminCaller(`${name}.administrator`, recorder),
      recorder,
      owner: setup.owner,
      subject: setup.subject,
      nodes: new NodeChoice(own, addresses.length),
      random: own,
    });
    this.actors = [...persons, ...grouped, ...editors, ...strangers, ...visitors, this.administrator];
    this.pauses = this.actors.map((_, i) => random.fork(`pause ${i}`));
    this.following = random.pickSome(people, followers).map((identity) => {
      const own = random.fork(`${name} follows ${identity.username}`);
      const caller = new Caller(`${name}.follows.${identity.username}`, recorder);
      const nodes = new NodeChoice(own, addresses.length);
      return new DirectFollower({ caller, recorder, history, identity, nodes, random: own });
    });
    this.followingGroups = random.pickSome(people, groupFollowers).map((identity) => {
      const own = random.fork(`${name} follows groups of ${identity.username}`);
      const caller = new Caller(`${name}.follows.groups.${identity.username}`, recorder);
      const nodes = new NodeChoice(own, addresses.length);
      return new GroupFollower({ caller, recorder, history, identity, nodes, random: own });
    });
    this.followingChanges = random
      .pickSome(setup.editors, changeFollowers)
      .map(({ conversations, ...identity }) => {
        const own = random.fork(`${name} follows changes of ${identity.username}`);
        const caller = new Caller(`${name}.follows.${identity.username}`, recorder);
        const nodes = new NodeChoice(own, addresses.length);
        return new ChangeFollower({ caller, recorder, history, identity, nodes, random: own }, conversations);
      });
    this.library = new LibraryUser(
      `${name}.library`,
      recorder,
      { addresses, transport: setup.libraryTransport },
      random.pick(people),
      names,
    );
  }

  start(): void {
    const { signal } = this.calmed;
    this.acting = Promise.all([
      ...this.actors.map(async (actor, i) => this.repeat(actor, this.pauses[i])),
      this.library.run(signal, 2 * this.setup.pause),
    ]);
    const following = [...this.following, ...this.followingGroups, ...this.followingChanges];
    this.streams = Promise.all(following.map(async (follower) => follower.run(this.ended.signal)));
    // `calm` and `finish` report these errors.
    this.acting.catch(() => undefined);
    this.streams.catch(() => undefined);
  }

  /** Stops all clients except followers. Resolves when their calls have ended. */
  async calm(): Promise<void> {
    this.calmed.abort();
    await this.acting;
    await this.administrator.close();
  }

  /**
   * Stops the followers once they have received the last message of each of their conversations, or after
   * `patience`. Returns the missing ones.
   */
  async finish({
    conversations,
    groups,
    changing,
  }: Readonly<Record<'conversations' | 'groups' | 'changing', OfPeople>>): Promise<string[]> {
    const missingOf = (follower: Follower, ids: readonly string[] = []) =>
      ids.filter((id) => !follower.lasts.has(id)).map((id) => `${follower.username} in ${id}`);
    const missing = () => [
      ...this.following.flatMap((one) => missingOf(one, conversations[one.username])),
      ...this.followingGroups.flatMap((one) => missingOf(one, groups[one.username])),
      ...this.followingChanges.flatMap((one) => missingOf(one, changing[one.username])),
    ];
    const end = performance.now() + patience;
    while (missing().length > 0 && performance.now() < end) await sleep(50);
    this.ended.abort();
    await this.streams;
    this.connections.close(this.setup.history);
    return missing();
  }

  private async repeat(actor: Actor, random: Random | undefined): Promise<void> {
    while (!this.calmed.signal.aborted) {
      await actor.act();
      await sleep(2 * this.setup.pause * (random?.next() ?? 0.5));
    }
  }
}

async function sleep(milliseconds: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, milliseconds));
}
