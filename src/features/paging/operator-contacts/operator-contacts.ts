import type { Core } from '../../../chat/chat-host.js';
import { readStaff } from '../../../chat/service/staff.js';
import { readSuspensions } from '../../../chat/service/suspension.js';
import { readRow } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import type { Background } from '../../../chat/tasks/background.js';
import { providerKinds } from '../../../model/content/provider-setup.js';
import { Job } from '../../../platform/jobs/job.js';
import { backOffDelay } from '../../../platform/retry/back-off.js';
import type { Change, ChangeBatch } from '../../../storage/kv/store.js';
import { readContacts } from '../contact-methods/contact-rows.js';
import type { ProviderLogin } from '../contact-methods/paging-providers.js';
import type { StoredProviders } from '../contact-methods/stored-providers.js';
import { contactTables, type StoredMethod } from '../contact-methods/tables.js';
import type { MailLogin } from '../../messaging/notifications/email/mail-service.js';
import type { Mailer } from '../../messaging/notifications/email/mailer.js';
import { readMailBox } from '../../messaging/notifications/email/mail-store.js';
import { mailTables } from '../../messaging/notifications/email/mail-tables.js';
import type { DevicePush } from '../../messaging/notifications/push/device-push.js';
import type { PushKeyPair, PushSubscription } from '../../messaging/notifications/push/push-service.js';
import { pushTables } from '../../messaging/notifications/push/push-tables.js';

/** Milliseconds between reads without a change. A session expires without a commit. */
const refreshInterval = 3_600_000;
const retryDelays = { first: 1_000, longest: 60_000 };

export type OperatorContact = {
  readonly accountId: string;
  /** A verified email address. */
  readonly email?: string | undefined;
  readonly devices: readonly (Omit<PushSubscription, 'withText'> & { readonly sessionId: string })[];
  /** The verified contact methods, without those that the person has stopped. */
  readonly methods: readonly Pick<StoredMethod, 'id' | 'kind' | 'address'>[];
};

/** Everything that a node needs to notify the owners and admins without the store. */
export type Contacts = {
  /** Only people who have an address, a device or a contact method. */
  readonly operators: readonly OperatorContact[];
  /** Undefined if no one has a device. */
  readonly pushKeys?: PushKeyPair | undefined;
  /** The workspace's mail server. Undefined if the configuration has one, or if no one has an address. */
  readonly mailServer?: MailLogin | undefined;
  /** The stored providers that these people's methods need, except for those that the configuration has. */
  readonly providers?: readonly ProviderLogin[] | undefined;
};

type Dependencies = Pick<Core, 'context'> & {
  readonly devicePush: DevicePush;
  readonly mailer: Mailer;
  readonly storedProviders: StoredProviders;
};

/** Reads how owners and admins can be reached, and passes that on whenever it may have changed. Runs on every node. */
export class OperatorContacts implements Background {
  readonly ignoresMessages = true;
  private readonly job: Job;
  private staffIds: ReadonlySet<string> = new Set();

  /** `save`: is called again later if it throws. */
  constructor(
    private readonly dependencies: Dependencies,
    save: (contacts: Contacts) => Promise<void>,
  ) {
    const { jobObserver, logger } = dependencies.context;
    this.job = new Job({
      name: 'operator_contacts',
      observer: jobObserver,
      firstDelay: 0,
      cooldown: 200,
      interval: (failures) => (failures === 0 ? refreshInterval : backOffDelay(failures - 1, retryDelays)),
      run: async () => {
        this.staffIds = new Set((await readStaff(dependencies.context.store)).record.accountIds);
        await save(await this.contactsOf(await this.active([...this.staffIds])));
      },
      onError: (err, failures) => {
        // An election makes a few attempts fail.
        if (failures === 5)
          logger.warn({ err }, "could not update this server's copy of the admins' contacts");
      },
    });
  }

  start(): void {
    this.job.start();
  }

  readonly take = (batch: ChangeBatch | undefined): void => {
    if (!batch || batch.changes.some((change) => this.isAffectedBy(change))) this.job.wake();
  };

  async close(): Promise<void> {
    await this.job.close();
  }

  private async active(accountIds: readonly string[]): Promise<string[]> {
    const suspended = await readSuspensions(this.dependencies.context.store, accountIds);
    return accountIds.filter((id) => !suspended.has(id)).sort();
  }

  private async contactsOf(accountIds: readonly string[]): Promise<Contacts> {
    const { context, devicePush, mailer, storedProviders } = this.dependencies;
    const operators: OperatorContact[] = [];
    const hasMail = await mailer.check();
    for (const accountId of accountIds) {
      const email = hasMail ? (await readMailBox(context.store, accountId))?.address : undefined;
      const subscriptions = await devicePush.devices(accountId);
      const devices = subscriptions.map(({ sessionId, endpoint, key, secret }) => ({
        sessionId,
        endpoint,
        key,
        secret,
      }));
      const methods = (await readContacts(context.store, accountId)).methods
        .filter(({ state }) => state === 'ready' || state === 'broken')
        .map(({ id, kind, address }) => ({ id, kind, address }));
      if (email !== undefined || devices.length + methods.length > 0)
        operators.push({ accountId, email, devices, methods });
    }
    const hasDevices = operators.some(({ devices }) => devices.length > 0);
    const keys = hasDevices ? await readRow(context.store, pushTables.keys.at()) : undefined;
    const hasAddress = operators.some(({ email }) => email !== undefined);
    await storedProviders.refresh();
    const kinds = new Set(operators.flatMap(({ methods }) => methods.map(({ kind }) => kind)));
    return {
      operators,
      pushKeys: keys?.record,
      mailServer: hasAddress ? mailer.storedLogin : undefined,
      providers: storedProviders.logins.filter(({ provider }) =>
        providerKinds[provider].some((kind) => kinds.has(kind)),
      ),
    };
  }

  private isAffectedBy({ key, type }: Change): boolean {
    if (tables.staff.has(key)) return true;
    if (this.staffIds.size === 0) return false;
    if (sharedTables.some((table) => table.has(key))) return true;
    if (tables.session.has(key))
      return type === 'delete' && this.staffIds.has(tables.session.partsOf(key)[0]);
    const table = personalTables.find((one) => one.has(key));
    return table !== undefined && this.staffIds.has(table.partsOf(key)[0]);
  }
}

const sharedTables = [pushTables.keys, mailTables.server, contactTables.providerSetup];
/** Their keys begin with an account id. */
const personalTables = [mailTables.box, pushTables.subscription, contactTables.contacts, tables.suspension];
