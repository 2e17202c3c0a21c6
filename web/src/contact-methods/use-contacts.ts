import { ContactClient, type Contacts } from '../../../src/client/rpc/contact-client.js';
import { useSession } from '../session/session-context.js';
import { useLiveList, type ListSource, type ShownList } from '../session/use-live-list.js';
import { usePolling } from '../session/use-polling.js';

const ownContacts: ListSource<Contacts> = {
  load: async (client, signal) => [await ContactClient.of(client).get({ signal })],
  // A method that breaks, or works again, changes a notice. No event reports other changes.
  changed: 'noticesChanged',
};

/** Milliseconds between two loads. */
const intervals = { usual: 30_000, awaitingTest: 2_000 };

/** Makes a request, and shows the contacts that it returns. Throws ClientError. */
export type ChangeContacts = (request: (calls: ContactClient) => Promise<Contacts>) => Promise<void>;

type OwnContacts = Pick<ShownList<Contacts>, 'problem' | 'error'> & {
  readonly contacts: Contacts | undefined;
  readonly change: ChangeContacts;
};

/** The user's contact methods. `testedId`: the method whose test the user is watching. */
export function useContacts(testedId?: string): OwnContacts {
  const { client } = useSession().session;
  const { items: [contacts] = [], list, ...state } = useLiveList(ownContacts);
  const test = contacts?.methods.find(({ id }) => id === testedId)?.lastTest;
  const isAwaited = test?.acknowledged === false && ['accepted', 'delivered'].includes(test.result);
  usePolling(list, isAwaited ? intervals.awaitingTest : intervals.usual);
  const change: ChangeContacts = async (request) => {
    const changed = await request(ContactClient.of(client));
    list?.set([changed]);
  };
  return { ...state, contacts, change };
}
