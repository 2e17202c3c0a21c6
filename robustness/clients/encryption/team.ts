import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { GrpcTransports } from '../../../src/client-node/grpc-transports.js';
import { ChatClient } from '../../../src/client/chat-client.js';
import { ClientError, hasReason } from '../../../src/client/client-error.js';
import { allPages } from '../../../src/client/rpc/all-pages.js';
import type { Message, SavedSession } from '../../../src/client/types.js';
import { isUnreadable } from '../../../src/model/content/encryption.js';
import type { EncryptedPlace, EncryptionStep, ReadMessage } from '../../history/encryption-record.js';
import type { HistoryWriter } from '../../history/history-writer.js';
import { moment } from '../../moment.js';
import type { Random } from '../../random.js';
import { App } from './app.js';

export type Person = {
  readonly username: string;
  readonly password: string;
  recoveryKey: string;
  /** The master keys that their devices have created, oldest first. */
  readonly identities: string[];
};

/** A session and its key folder. Without apps, it has ended. */
export type Device = {
  readonly name: string;
  readonly person: Person;
  readonly folder: string;
  saved: SavedSession;
  apps: readonly App[];
  isReady: boolean;
};

export type Place = { readonly name: EncryptedPlace; readonly id: string; readonly members: Set<Person> };

export type TeamSetup = {
  readonly servers: readonly string[];
  /** For the key folders. */
  readonly folder: string;
  readonly history: Pick<HistoryWriter, 'add'>;
  readonly random: Random;
};

/** Milliseconds for which a step is repeated. That is longer than any fault. */
const patience = 180_000;
const retryPause = 200;

/** Some people's devices and encrypted conversations, and the recorded things that a device can do. */
export class Team {
  readonly devices: Device[] = [];
  readonly places: Place[] = [];
  readonly random: Random;
  private readonly transports = new GrpcTransports();
  /** Without a session. */
  readonly client: ChatClient;
  private count = 0;

  constructor(private readonly setup: TeamSetup) {
    this.random = setup.random;
    const createTransport = this.transports.create;
    this.client = ChatClient.create({ servers: setup.servers, createTransport, addresses: 'grpc' });
  }

  /** The ready devices of these people. */
  devicesOf(...people: readonly Person[]): Device[] {
    return this.devices.filter(({ person, isReady }) => isReady && people.includes(person));
  }

  note(step: EncryptionStep, start = moment(), failure?: string): void {
    this.setup.history.add({ ...step, type: 'encryption', start, ...(failure !== undefined && { failure }) });
  }

  /** Rethrows a failure. What `work` returns is added to the record. */
  async record(step: EncryptionStep, work: () => Promise<unknown>): Promise<void> {
    const start = moment();
    try {
      this.note({ ...step, ...((await work()) as object | undefined) }, start);
    } catch (error) {
      this.note(step, start, describe(error));
      throw error;
    }
  }

  /** Repeats the work on any of the device's apps until its outcome is known. */
  async on<T>(device: Device, work: (app: App) => Promise<T>): Promise<T> {
    return persist(async () => {
      if (device.apps.length === 0) throw new DeviceEnded();
      const app = this.random.pick(device.apps);
      return work(app).catch((error: unknown) => {
        throw app.isKilled ? ClientError.lost() : error;
      });
    });
  }

  /** A new device without keys, or a new session for an earlier one. */
  async signIn(person: Person, earlier?: Device): Promise<Device> {
    const { username, password } = person;
    const name = earlier?.name ?? `${username}-${this.devices.length}`;
    const login = await persist(async () => this.client.logIn({ username, password, deviceName: name }));
    const saved = { ...login.saved, servers: this.random.pickSome(this.setup.servers, Infinity) };
    const folder = join(this.setup.folder, name);
    const device = Object.assign(earlier ?? { name, person, folder, apps: [], isReady: false }, { saved });
    if (!earlier) this.devices.push(device);
    await this.restart(device);
    return device;
  }

  /** Kills the device's apps, and starts one or two from its folder. */
  async restart(device: Device, count = this.random.pick([1, 1, 2])): Promise<void> {
    const earlier = device.apps;
    device.apps = Array.from({ length: count }, () => this.launch(device));
    await Promise.all(earlier.map(async (app) => app.kill()));
  }

  /** Returns the message's number. */
  async send(device: Device, place: Place, message = `m${(this.count += 1)}`): Promise<number> {
    const text = `text of ${message}`;
    const request = { target: { conversationId: place.id }, text, clientMessageId: message };
    let seq = 0;
    await this.record({ op: 'send', ...by(device), place: place.name, message, text }, async () => {
      ({ seq } = await this.deciding(device, place, async ({ client, options }) =>
        client.sendMessage(request, options),
      ));
    });
    return seq;
  }

  /** Sends a message, and returns the function that edits it. */
  async sendDraft(device: Device, place: Place): Promise<(editor: Device) => Promise<void>> {
    const message = `m${(this.count += 1)}`;
    const text = `edit of ${message}`;
    const seq = await this.send(device, place, message);
    const request = { conversationId: place.id, seq, text, clientEditId: message };
    return async (editor) =>
      this.record({ op: 'edit', ...by(editor), place: place.name, message, text }, async () => {
        await this.deciding(editor, place, async ({ client, options }) =>
          client.changes.edit(request, options),
        );
      });
  }

  async read(device: Device, place: Place, op: 'list' | 'listAll'): Promise<void> {
    const target = { conversationId: place.id };
    await this.record({ op, ...by(device), place: place.name }, async () =>
      this.on(device, async ({ client, encryption, options }) => {
        // Otherwise, earlier results would come from the app's cache.
        encryption.noteKeys();
        const messages =
          op === 'list'
            ? (await client.listMessages({ target, pageSize: 10 }, options)).items
            : await allPages(async (page) => client.listMessages({ target, ...page }, options));
        return { messages: messages.filter(({ event }) => !event).map(seen) };
      }),
    );
  }

  /** Confirms each member whom the device asks about. It also shares the history, and repairs the roster. */
  async review(device: Device, place: Place): Promise<void> {
    const members = await this.on(device, async ({ encryption, options }) =>
      encryption.members(place.id, options),
    );
    for (const member of members.filter(({ needsDecision }) => needsDecision)) {
      const { username: about, standing, key } = member;
      const { identities = [] } = this.devices.find(({ person }) => person.username === about)?.person ?? {};
      const identity = identities.indexOf(key);
      this.note({ op: 'decide', ...by(device), place: place.name, about, standing, identity });
      await this.on(device, async ({ encryption, options }) =>
        encryption.confirm(place.id, member, options),
      ).catch((error: unknown) => {
        // The person has replaced their identity again.
        if (!hasReason(error, 'ENCRYPTION_IDENTITY_CHANGED')) throw error;
      });
    }
  }

  async close(): Promise<void> {
    await Promise.all(this.devices.map(async (device) => this.restart(device, 0)));
    this.transports.close();
  }

  private async deciding<T>(device: Device, place: Place, work: (app: App) => Promise<T>): Promise<T> {
    for (let left = 5; ; left -= 1) {
      try {
        return await this.on(device, work);
      } catch (error) {
        if (left === 0 || !hasReason(error, 'ENCRYPTION_CONFIRMATION_NEEDED')) throw error;
        await this.review(device, place);
      }
    }
  }

  private launch(device: Device): App {
    const { identities, password } = device.person;
    const app = new App({
      saved: device.saved,
      folder: device.folder,
      password,
      isDehydratedDue: () => this.random.chance(0.1),
      onDehydrated: () => this.note({ op: 'replaceDehydrated', ...by(device) }),
      onIdentity: (key) => {
        if (!identities.includes(key)) identities.push(key);
      },
      onError: (error) => {
        if (!(error instanceof ClientError) || error.final)
          this.note({ op: 'error', ...by(device) }, moment(), describe(error));
      },
    });
    // The other devices fall behind, and have to find their keys later.
    if (this.random.chance(0.25))
      app.follow((message) => {
        const place = this.places.find(({ id }) => id === message.conversationId)?.name;
        if (place && !message.event)
          this.note({ op: 'receive', ...by(device), place, messages: [seen(message)] });
      });
    return app;
  }
}

class DeviceEnded extends Error {}

export function by({ person, name }: Device): { readonly person: string; readonly device: string } {
  return { person: person.username, device: name };
}

export async function persist<T>(work: () => Promise<T>): Promise<T> {
  for (const end = moment() + patience; ; await sleep(retryPause)) {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof ClientError) || error.final || error.sessionOver || moment() > end) throw error;
    }
  }
}

function describe(error: unknown): string {
  if (error instanceof DeviceEnded) return 'SESSION_ENDED';
  if (error instanceof ClientError) return error.reason;
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

function seen({ clientMessageId: message, encryption, text }: Message): ReadMessage {
  return { message, state: encryption ?? 'plain', ...(!isUnreadable(encryption) && { text }) };
}
