import {
  AdminService,
  GetOverviewResponseSchema,
  UnreachablePeopleSchema,
} from '../../api/holdfast/v1/admin_pb.js';
import { decodePlain } from '../../wire/decode-plain.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import type { Time } from '../types.js';
import { ServiceClient } from './service-client.js';

/** Active people who have neither a device for push notifications nor an email address. */
export type UnreachablePeople = {
  /** At most 20. Owners and admins come first. */
  readonly usernames: readonly string[];
  readonly count: number;
  /** How many of `count` are owners or admins. */
  readonly adminCount: number;
  readonly reachableAdminCount: number;
  /** The workspace is too large to check everyone. Owners and admins are always checked. */
  readonly partial: boolean;
};

/** The facts for the admin overview that are not in the cluster's status. */
export type Overview = {
  /** Of the last backup that was made by hand. */
  readonly manualBackupTime?: Time;
  readonly lastDrill?: { readonly createTime: Time; readonly people: number; readonly answered: number };
  readonly unreachable: UnreachablePeople;
  /** The server has an `alert_webhook`. */
  readonly alertWebhook: boolean;
  /** The server has a `heartbeat_url`. */
  readonly heartbeat: boolean;
};

const rpc = AdminService.method;

/** Milliseconds. The server reads all accounts. */
const deadline = 15_000;

/** The admin overview. */
export class OverviewClient extends ServiceClient {
  static of(client: ExtensibleClient): OverviewClient {
    return client.extend((failover) => new OverviewClient(failover));
  }

  /** Throws ADMINISTRATORS_ONLY, and the errors of `ChatClient`. */
  async get(options: RequestOptions = {}): Promise<Overview> {
    const reply = await this.repeat(rpc.getOverview, {}, { deadline, ...options });
    return decodePlain(GetOverviewResponseSchema, reply, {
      lastDrill: { createTime: 0 },
      unreachable: (people) => decodePlain(UnreachablePeopleSchema, requiredField(people)),
    });
  }
}
