import { randomBytes } from 'node:crypto';
import { createChat, type Chat, type ChatOptions } from '../../src/features/create-chat.js';
import type { Email } from '../../src/features/messaging/notifications/email/mail-service.js';
import type { WriterOptions } from '../../src/chat/writer/forwarding/remote-writer.js';
import { machineClock } from '../../src/node/clock/machine-clock.js';
import { ServiceClock } from '../../src/node/clock/service-clock.js';
import { defaultLimits } from '../../src/config/limits-config.js';
import { RequestLimits } from '../../src/rpc/limits/request-limits.js';
import type { ServerContext } from '../../src/rpc/request-context.js';
import type { BlobStore } from '../../src/storage/blobs/blob-store.js';
import { BarrierStore } from '../../src/storage/kv/read-barrier.js';
import type { Store } from '../../src/storage/kv/store.js';
import { FakeProviders } from '../testkit/domain/fake-providers.js';
import { literalPictures } from '../testkit/domain/file-kinds.js';
import { directIndex } from '../testkit/domain/search-index.js';
import { plainHasher, silentLogger } from '../testkit/domain/test-chat.js';
import { CountingStore } from './counting-store.js';

export const pageHost = 'chat.example';
export const pageOrigin = `https://${pageHost}`;
export const directoryPassword = 'known to the directory';

/** What outlives a node. */
export type Environment = {
  readonly store: Store;
  readonly contents: BlobStore;
  readonly emails: Email[];
  readonly clock: { now: number };
};

export const providers = new FakeProviders();

export type CountedNode = ServerContext<Chat> & { readonly counter: CountingStore };

/** A node with every feature switched on, and with empty caches. By default it is the leader's node. */
export async function startNode(
  { store, contents, emails, clock }: Environment,
  writers: WriterOptions = { remote: () => undefined },
  counter = new CountingStore(store),
): Promise<CountedNode> {
  const now = () => clock.now;
  const chat = createChat(
    {
      store: new BarrierStore(counter),
      hasher: plainHasher,
      now,
      elapsed: now,
      random: (count) => randomBytes(count),
      logger: silentLogger,
      alone: false,
    },
    {
      ...externalServices(emails),
      writers,
      files: { contents, pictures: literalPictures, limits: { file: 1_000_000, person: 10_000_000 } },
      search: { index: directIndex() },
      // Another node runs the cluster's jobs.
      isMyTurn: () => false,
    },
  );
  await chat.start();
  return {
    chat,
    counter,
    cluster: {
      status: () =>
        Promise.resolve({ nodeId: 'node1', nodes: [], faultsToleratedNow: 0, faultsToleratedMax: 0 }),
      node: () => Promise.resolve({ id: 'node1' }),
      clock: new ServiceClock(machineClock(), true),
      ready: true,
      quotaBytes: 0,
      leaderChanges: 0,
      reports: { unindexedMessages: 0 },
    },
    addresses: { servers: [], webServers: [pageOrigin] },
    limits: new RequestLimits(defaultLimits, now),
    setLogLevel: () => true,
  };
}

/** Fakes that agree at once. */
function externalServices(emails: Email[]): ChatOptions {
  const organisation = { name: 'Work', rules: {}, newAccounts: true };
  const person = (subject: string) => ({ subject, displayName: '', groups: [] });
  return {
    paging: providers,
    links: { read: () => Promise.resolve(undefined) },
    hooks: {
      caller: {
        accepts: () => true,
        call: () => Promise.resolve({ status: 200, problem: '', wait: 0, type: '', body: '' }),
      },
    },
    mail: {
      service: {
        send: (email) => {
          emails.push(email);
          return Promise.resolve({ result: 'accepted', answer: '' });
        },
        close: () => undefined,
      },
      patience: 600_000,
      pages: () => [pageOrigin],
    },
    push: {
      accepts: () => true,
      newKeyPair: () => ({ publicKey: randomBytes(65), privateKey: randomBytes(32) }),
      isValid: () => true,
      mayWithdraw: () => true,
      pause: () => 0,
      send: () => Promise.resolve('accepted'),
      close: () => undefined,
    },
    directory: {
      directory: {
        ...organisation,
        mostLeavers: 1,
        prove: (name, password) =>
          Promise.resolve(password === directoryPassword ? { ...person(name), name } : undefined),
        present: (subjects) => Promise.resolve(new Set(subjects)),
        hasPeople: () => Promise.resolve(true),
      },
    },
    signIn: {
      passwords: 'everybody',
      providers: [
        {
          ...organisation,
          id: 'work',
          admits: [],
          isExclusive: false,
          mostLeavers: 20,
          suspends: false,
          begin: ({ state }) => Promise.resolve(`https://id.example/?state=${state}`),
          finish: () =>
            Promise.resolve({
              ...person('oda'),
              issuer: 'https://id.example',
              label: 'oda',
              names: ['oda'],
              sid: 'session',
              refreshToken: 'token',
              refreshExpireTime: 0,
            }),
          check: () => Promise.resolve({ result: 'unknown' }),
          readNotice: () => Promise.reject(new Error('this provider sends no notices')),
        },
      ],
    },
  };
}
