import { EmailInvitationService } from '../../api/holdfast/v1/email_invitation_pb.js';
import * as api from '../../api/holdfast/v1/email_invitation_pb.js';
import { inviteOutcomes, inviteeStates } from '../../model/content/invitees.js';
import type * as model from '../../model/content/invitees.js';
import { decodePlain, ifSet, omitted } from '../../wire/decode-plain.js';
import { serviceRoles } from '../../wire/service-names.js';
import { decodeTime } from '../codec/decode-time.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from '../rpc/service-client.js';

export { invitationLimits, inviteeStates, isInvited } from '../../model/content/invitees.js';
export type {
  AddressList,
  IgnoredColumn,
  InviteOutcome,
  InviteResult,
  Invitee,
  InviteePage,
  InviteeQuery,
  InviteeState,
  OpenedInvitation,
  SkippedEntry,
} from '../../model/content/invitees.js';

const rpc = EmailInvitationService.method;

/** Milliseconds for requests that hash a password or read all accounts, and for one that queues thousands of emails. */
const deadline = 15_000;
const inviteDeadline = 120_000;

/** Email invitations. Only `look` and `accept` are not for admins. Methods throw as those of `ChatClient`. */
export class InvitationClient extends ServiceClient {
  static of(client: ExtensibleClient): InvitationClient {
    return client.extend((failover) => new InvitationClient(failover));
  }

  async readList(content: Uint8Array, options: RequestOptions = {}): Promise<model.AddressList> {
    // Servers of 0.6.0 need the flag.
    const request = { content, knowsGuests: true };
    const reply = await this.repeat(rpc.readAddressList, request, { ...options, deadline });
    return decodePlain(api.ReadAddressListResponseSchema, reply, {
      people: { guest: ifSet },
      skipped: { reason: 'noAddress', status: ifSet, person: { guest: ifSet } },
      knowsGuests: omitted,
    });
  }

  /** After a failure, some people may have been invited. */
  async invite(
    request: model.InviteRequest,
    options: RequestOptions = {},
  ): Promise<readonly model.InviteResult[]> {
    const rules = { ...options, deadline: inviteDeadline };
    const { results } = await (request.validateOnly
      ? this.repeat(rpc.inviteByEmail, request, rules)
      : this.once(rpc.inviteByEmail, request, rules));
    return results.map(({ person, outcome }) => ({
      ...decodePerson(person),
      outcome: inviteOutcomes[outcome - 1] ?? 'invalid',
    }));
  }

  async list(query: model.InviteeQuery, options: RequestOptions = {}): Promise<model.InviteePage> {
    const reply = await this.repeat(rpc.listInvitees, query, { ...options, deadline });
    return {
      ...pick(reply, 'nextPageToken', 'waiting', 'mailAvailable', 'delay'),
      items: reply.invitees.map((one) => ({
        id: one.id,
        failure: one.failure,
        ...decodePerson(one.person),
        state: inviteeStates[one.state - 1] ?? 'notInvited',
        role: serviceRoles.nameOf(one.role) ?? 'member',
        updateTime: one.updateTime ? decodeTime(one.updateTime) : 0,
      })),
      counts: Object.fromEntries(reply.counts.map((one) => [inviteeStates[one.state - 1] ?? '', one.count])),
    };
  }

  async revoke(inviteeId: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.revokeEmailInvitation, { inviteeId }, options);
  }

  async look(code: string, options: RequestOptions = {}): Promise<model.OpenedInvitation> {
    const reply = await this.repeat(rpc.getEmailInvitation, { code }, options);
    return { ...decodePerson(reply.person), ...pick(reply, 'claims', 'inviter', 'passwordAllowed') };
  }

  /** Returns the username to sign in with. */
  async accept(acceptance: model.Acceptance, options: RequestOptions = {}): Promise<string> {
    return (await this.once(rpc.acceptEmailInvitation, acceptance, { ...options, deadline })).username;
  }
}

function decodePerson(person: api.AddressedPerson | undefined): model.AddressedPerson {
  return decodePlain(api.AddressedPersonSchema, person, { guest: ifSet });
}
