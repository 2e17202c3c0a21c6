import { readFile } from 'node:fs/promises';
import { isIPv4 } from 'node:net';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { replaceFile } from '../../platform/folder/replace-file.js';
import { zoneRecordSchema, type OwnAddresses } from '../peers/node-directory.js';
import { isPrivateAddress } from './public-addresses.js';

const memberSchema = zoneRecordSchema.extend({ id: z.string(), votes: z.boolean() });

export type ZoneMember = z.infer<typeof memberSchema>;

/** A member of the cluster. `record`: undefined if this node has not read it. */
export type KnownMember = {
  readonly id: string;
  readonly votes: boolean;
  readonly record: Pick<OwnAddresses, 'zone'> | undefined;
};

/** The members and their public addresses. A file has the last known ones, because a node may start with damaged data. */
export class ZoneMembers {
  private saved: readonly ZoneMember[] = [];
  private last: readonly ZoneMember[] = [];

  constructor(private readonly path: string) {}

  async load(): Promise<void> {
    try {
      this.saved = z.array(memberSchema).parse(JSON.parse(await readFile(this.path, 'utf8')));
      this.last = this.saved;
    } catch {
      // It is written again once the members are known.
    }
  }

  /** Returns all members by ID, with the addresses that visitors can use. `known`: empty until the node has a list. */
  update(own: KnownMember, known: readonly KnownMember[]): readonly ZoneMember[] {
    const listed =
      known.length > 0 ? known : this.last.map(({ id, votes }) => ({ id, votes, record: undefined }));
    const self = { ...own, votes: listed.find(({ id }) => id === own.id)?.votes ?? own.votes };
    this.last = [self, ...listed.filter(({ id }) => id !== own.id)]
      .map(({ id, votes, record }) => {
        const before = this.last.find((member) => member.id === id);
        return { ...((record ? record.zone : before) ?? { addresses: [] }), id, votes };
      })
      .sort((a, b) => (a.id < b.id ? -1 : 1));
    return withoutHidden(this.last);
  }

  async save(): Promise<void> {
    const { last } = this;
    if (isDeepStrictEqual(last, this.saved)) return;
    await replaceFile(this.path, JSON.stringify(last));
    this.saved = last;
  }
}

/** A node that has detected a private address while others have public ones is behind NAT. Visitors would wait for it. */
function withoutHidden(members: readonly ZoneMember[]): readonly ZoneMember[] {
  const open = members.flatMap(({ addresses }) => addresses).filter((one) => !isPrivateAddress(one));
  const isHidden = (address: string): boolean =>
    isPrivateAddress(address) && open.some((other) => isIPv4(other) || !isIPv4(address));
  return members.map((member) =>
    member.isConfigured ? member : { ...member, addresses: member.addresses.filter((one) => !isHidden(one)) },
  );
}
