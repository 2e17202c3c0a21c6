import { Phones } from '../../../src/adapters/phones/phones.js';
import type {
  OutgoingPage,
  PagingCallbacks,
} from '../../../src/features/paging/contact-methods/paging-providers.js';
import type { Chat } from '../../../src/features/create-chat.js';
import { ConfigFile } from '../../../src/config/config-file.js';
import { parseConfig, type Config } from '../../../src/config/config.js';
import { openPorts } from './chat-ports.js';

export const goodToken = 'good.token_1';
export const never = new AbortController().signal;

export function pageOf(
  kind: OutgoingPage['kind'],
  address: string,
  changes: Partial<OutgoingPage> = {},
): OutgoingPage {
  return {
    kind,
    address,
    purpose: 'page',
    title: 'Urgent',
    text: 'The database is down',
    language: 'en',
    prompt: 'Acknowledge',
    link: 'https://chat.example.org/#/m/1',
    token: goodToken,
    ...changes,
  };
}

export function pagingConfig(paging: object, rest: object = {}, env = {}): Config {
  return parseConfig(ConfigFile.parse('config.json', JSON.stringify({ paging, ...rest })), env);
}

/** Stands in for the feature. `events` gets what would change something. */
export function recordingCallbacks(events: unknown[][]): PagingCallbacks {
  const record = async <T>(result: T, ...event: unknown[]): Promise<T> => {
    events.push(event);
    return Promise.resolve(result);
  };
  return {
    isGenuine: async (token) => Promise.resolve(token === goodToken),
    acknowledged: async (token, kind) => token === goodToken && record(true, 'acknowledged', kind),
    smsReceived: async (from, text) => record(`Got <${text}>`, 'sms', from, text),
    keyPressed: async (token, key) =>
      record(
        { text: key === '1' ? 'Done.' : 'Press 1.', language: 'en', askAgain: key !== '1' },
        'key',
        token,
        key,
      ),
    stateChanged: async (token, state) => record(undefined, 'state', token, state),
  };
}

/** The providers and a real web port, without the feature. A test can change `addresses`, and stop the store. */
export async function pagingNode(settings: object) {
  const events: unknown[][] = [];
  const addresses: { url?: string; webServers: string[] } = { webServers: [] };
  const paging = new Phones(pagingConfig(settings).paging ?? { callbacks: true }, () => addresses);
  const store = { isDown: false };
  const chat = (): Chat => {
    if (store.isDown) throw new Error('the store is down');
    return { pagingCallbacks: recordingCallbacks(events) } as unknown as Chat;
  };
  const { webAddress } = await openPorts(chat, { pagingReceiver: paging.receiver });
  addresses.webServers.push(webAddress);
  const send = async (...page: Parameters<typeof pageOf>) => paging.send(pageOf(...page), never);
  /** Returns the reference. */
  const sent = async (...page: Parameters<typeof pageOf>): Promise<string> => {
    const result = await send(...page);
    if (result.status !== 'accepted') throw new Error(result.cause);
    return result.reference;
  };
  return { paging, events, addresses, store, webAddress, send, sent };
}
