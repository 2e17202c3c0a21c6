import type { Member } from '../etcd-client/api/etcdserverpb/rpc_pb.js';
import type { EtcdClient } from '../etcd-client/etcd-client.js';
import type { EngineLogger } from './engine-logger.js';
import { isPlain } from './formation.js';
import type { NodeFolder } from './node-folder.js';
import { addressOf, type PeerClient } from './peer-client.js';

export type TlsMoveOptions = {
  readonly client: EtcdClient;
  readonly peers: PeerClient;
  readonly folder: NodeFolder;
  readonly logger: EngineLogger;
  /** Restarts this node's member with the settings in the folder's record. */
  readonly relisten: () => Promise<void>;
};

const deadline = 5_000;

/**
 * Changes a cluster that was created without TLS to TLS between its members, while it runs. Each member has a
 * list of peer URLs for every other one, and tries the next URL if one does not work:
 *
 * 1. Each member with certificates announces two URLs: the one without TLS, where it still listens, and one
 *    with TLS.
 * 2. Once all members have done this and are up, the first one with a URL without TLS starts to listen with
 *    TLS.
 * 3. It removes its URL without TLS. Then it is the next member's turn.
 *
 * If a member is down, or has no certificates because it runs an older version, all members stay at the first
 * step. From there, every node can return to an older version.
 */
export class TlsMove {
  constructor(private readonly options: TlsMoveOptions) {}

  /** Takes this node's next step, if it is its turn. Throws EtcdError, FolderError. */
  async step(): Promise<void> {
    const { client, folder, logger, relisten } = this.options;
    if (folder.record.tls) return;
    const { header, members } = await client.memberList({ linearizable: true }, { deadline });
    const own = members.find(({ ID }) => ID === header?.memberId);
    if (!own) return;
    if (!members.some(hasPlain)) {
      await folder.noteTls({ tls: true });
      logger.info({}, "the cluster's members now use only TLS with each other");
      return;
    }
    // The members' URLs must not change while a new member joins with them.
    if (members.some(({ name, isLearner }) => name === '' || isLearner)) return;
    const secure = `https://${addressOf(own.peerURLs)}`;
    if (folder.record.tlsHere) {
      if (hasPlain(own)) await this.update(own, [secure]);
    } else if (!own.peerURLs.includes(secure)) {
      await this.update(own, [...own.peerURLs, secure]);
    } else if (isNext(own, members) && (await this.allUp(members))) {
      await folder.noteTls({ tlsHere: true });
      await relisten();
    }
  }

  private async update({ ID }: Member, peerURLs: string[]): Promise<void> {
    await this.options.client.memberUpdate({ ID, peerURLs }, { deadline });
  }

  private async allUp(members: readonly Member[]): Promise<boolean> {
    const { peers } = this.options;
    const up = members.map(({ peerURLs }) => peers.answers(addressOf(peerURLs), { deadline: 1_500 }));
    return (await Promise.all(up)).every(Boolean);
  }
}

function hasPlain({ peerURLs }: Member): boolean {
  return peerURLs.some(isPlain);
}

function isNext(own: Member, members: readonly Member[]): boolean {
  if (members.some(({ peerURLs }) => peerURLs.every(isPlain))) return false;
  return members.every((member) => member.ID >= own.ID || !hasPlain(member));
}
