import { ContactKind } from '../../src/api/holdfast/v1/contact_pb.js';
import { PagingProvider } from '../../src/api/holdfast/v1/paging_provider_pb.js';
import { providers } from './counted-node.js';
import type { Fixture } from './fixture.js';
import { reads, writes, type Row } from './row.js';

const sms = { kind: ContactKind.SMS, address: '+15550100123' };

async function add(f: Fixture): Promise<{ id: string; code: string }> {
  const { id } = await f.ann.addContactMethod(sms);
  return { id, code: providers.lastCode };
}

export const contactRows: readonly Row[] = [
  reads('getContacts'),
  writes('addContactMethod', [3, 4], async (f) => {
    // A code carries a token for Twilio's report, and a node's first token stores the key that signs it.
    await add(f);
    return { ...sms, address: '+15550100124' };
  }),
  writes('sendContactCode', [3, 4], add),
  writes('verifyContactMethod', [2, 2], add),
  writes('updateContacts', [2, 2], () => ({ withText: false })),
  writes('testContactMethod', [5, 5], async (f) => {
    const added = await add(f);
    await f.ann.verifyContactMethod(added);
    return added;
  }),
  writes('removeContactMethod', [2, 2], add),
  reads('getPaging'),
  writes('updatePaging', [2, 2], () => ({ settings: { withText: true } })),
  reads('listPagingProviders'),
  writes('setPagingProvider', [2, 2], () => ({
    provider: PagingProvider.NTFY,
    settings: { url: 'http://127.0.0.1' },
  })),
  reads('removePagingProvider', () => ({ provider: PagingProvider.PUSHOVER })),
];
