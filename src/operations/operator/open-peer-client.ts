import { PeerClient, openTransport } from '../../cluster/etcd-supervisor/peer-client.js';
import { AddressBook } from '../../cluster/names/address-book.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { peerTlsOf, type Config } from '../../config/config.js';
import { StartError } from '../../process/start-error.js';

/** A client for the other nodes' Raft ports, with the certificates and address book of the node in `folder`. Throws StartError. */
export async function openPeerClient(config: Config, folder: string): Promise<PeerClient> {
  const transport = await openTransport(peerTlsOf(config)).catch((cause: unknown) => {
    throw new StartError(`the node's certificates cannot be read: ${errorMessage(cause)}`, { cause });
  });
  const { lookup } = await AddressBook.readAndCheck(folder);
  return new PeerClient({ ...transport, lookup });
}
