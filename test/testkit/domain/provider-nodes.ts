import { eventually } from '../../../harness/deadline.js';
import { boundedFetch } from '../../../src/adapters/oidc/bounded-fetch.js';
import { OidcProvider } from '../../../src/adapters/oidc/oidc-provider.js';
import type { OidcSettings } from '../../../src/adapters/oidc/oidc-settings.js';
import type { Caller } from '../../../src/chat/context/types.js';
import type { MailOptions } from '../../../src/features/messaging/notifications/email/mail-service.js';
import type { SignInProvider } from '../../../src/features/identity/single-sign-on/identities/sign-in-provider.js';
import { returnPath } from '../../../src/features/identity/single-sign-on/oidc/sign-ins.js';
import type { Finished } from '../../../src/features/identity/single-sign-on/oidc/sign-in-types.js';
import { newestSchema } from '../../../src/chat/store-access/schema.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { signInTables } from '../../../src/features/identity/single-sign-on/tables.js';
import { IdentityProvider, clientId, clientSecret } from '../external/identity-provider.js';
import { MemoryStore, outOfDate } from '../store/memory-store.js';
import { setSchema } from '../store/set-schema.js';
import { silentLogger, startChat } from './test-chat.js';

export const origin = 'http://chat.example';
export const begin = { provider: 'work', deviceName: 'a phone', address: '192.0.2.1', origin };

type Options = Partial<OidcSettings> & {
  readonly passwords?: 'everybody' | 'owners';
  readonly schema?: number;
  readonly mail?: MailOptions;
  readonly recheckInterval?: number;
  readonly others?: readonly SignInProvider[];
};

/** Nodes that share a store, and a provider. */
export async function start({
  passwords = 'everybody',
  recheckInterval = 60_000,
  others = [],
  mail,
  schema = newestSchema,
  ...settings
}: Options = {}) {
  const identity = await IdentityProvider.start([`${origin}${returnPath('work')}`]);
  const store = new MemoryStore();
  await setSchema(store, schema);
  const usual: OidcSettings = {
    id: 'work',
    name: 'Example',
    issuer: identity.issuer,
    clientId,
    clientSecret,
    rules: {},
    admits: [],
    scopes: identity.settings.scopes,
    parameters: { prompt: 'consent' },
    usernameClaim: undefined,
    groupsClaim: 'groups',
    newAccounts: true,
    isExclusive: true,
    missingGroups: 'none',
    mostLeavers: 20,
    suspends: true,
  };
  const nodes: Chat[] = [];
  const areRemovalsHeld = () => nodes.some((node) => node.leaverTroubles().includes('held'));
  let later = 0;
  for (let i = 0; i < 3; i += 1) {
    const fetch: ReturnType<typeof boundedFetch> = async (url, options) =>
      boundedFetch({ time: identity.fault === 'silent' ? 200 : 10_000, bytes: 200_000 })(url, options);
    const provider = new OidcProvider(
      { ...usual, ...settings },
      silentLogger,
      () => Date.now() + later,
      fetch,
    );
    const clock = {
      get now() {
        return Date.now() + later;
      },
    };
    const isFirst = i === 0;
    const isMyTurn = () => isFirst;
    const signIn = { providers: [provider, ...others], passwords, recheckInterval, areRemovalsHeld };
    nodes.push((await startChat({ store: outOfDate(store), clock, signIn, isMyTurn, mail })).chat);
  }
  const [one, two, three] = nodes as [Chat, Chat, Chat];
  /** Each step on another node. */
  const prove = async (who: string) => {
    identity.next = who;
    const { ticket, url } = await one.signIns.begin(begin);
    const back = await identity.visit(url);
    const { code = '', error } = await two.signIns.back('work', back.searchParams, '');
    return { ticket, code, back, error: error?.reason };
  };
  const signIn = async (who: string, username = ''): Promise<Finished> => {
    const { ticket, code } = await prove(who);
    return three.signIns.finish({ ticket, code, username });
  };
  const enter = async (who: string) => {
    const done = await signIn(who);
    if (done.state !== 'done') throw new Error(`not signed in: ${done.state}`);
    return { ...done, caller: await one.sessions.authenticate(done.token) };
  };
  const advance = (time: number) => (later += time);
  /** The provider refuses the person's tokens, and would let the person sign in again. */
  const refuse = async (who: string, caller: Caller) => {
    const before = identity.people[who] ?? {};
    identity.people[who] = { disabled: true };
    await eventually(`${who} is out`, async () => {
      const { results } = await store.read([signInTables.session.range(caller.accountId)]);
      return results[0]?.length === 0;
    });
    identity.people[who] = before;
  };
  return { store, identity, refuse, one, two, three, prove, signIn, enter, advance };
}
