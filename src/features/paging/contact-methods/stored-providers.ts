import type { ChatContext } from '../../../chat/context/chat-context.js';
import { readSnapshot } from '../../../chat/store-access/read-rows.js';
import { RowFollower } from '../../../chat/tasks/row-follower.js';
import { providerLoginOf, providerNames, type ProviderName } from '../../../model/content/provider-setup.js';
import type { PagingProviders, ProviderLogin } from './paging-providers.js';
import { contactTables, type SecretRecord, type SetupRecord } from './tables.js';

export function placesOf(provider: ProviderName) {
  return [contactTables.providerSetup.at(provider), contactTables.providerSecret.at(provider)] as const;
}

/** '': the provider has none. Undefined: it's missing, or was entered for another URL or account. */
export function secretOf(setup: SetupRecord, stored: SecretRecord | undefined): string | undefined {
  if (!setup.needsSecret) return '';
  return stored?.login === providerLoginOf(setup) ? stored.secret : undefined;
}

/** Hands the providers that owners have entered to this node's adapter, while the node runs. */
export class StoredProviders {
  /** Those that are in use: complete, and not in the configuration file. */
  logins: readonly ProviderLogin[] = [];
  readonly follower: RowFollower<readonly ProviderLogin[]>;

  constructor(context: Pick<ChatContext, 'store' | 'logger' | 'jobObserver'>, providers: PagingProviders) {
    const names = providerNames.filter((name) => !providers.inFile?.includes(name));
    const read = async () => {
      const { rows, revision } = await readSnapshot(context.store, names.map(placesOf));
      const logins = names.flatMap((provider, i): ProviderLogin[] => {
        const [setup, stored] = rows[i] ?? [];
        const secret = setup && secretOf(setup.record, stored?.record);
        if (!setup || secret === undefined) return [];
        const { url, account, sender, sms, voice } = setup.record;
        return [{ provider, url, account, sender, sms, voice, secret }];
      });
      return { rows: logins, revision };
    };
    this.follower = new RowFollower<readonly ProviderLogin[]>(context, {
      name: 'paging_providers',
      subject: "the workspace's paging providers",
      table: contactTables.providerSetup,
      read: providers.use && names.length > 0 ? read : undefined,
      use: (logins) => {
        this.logins = logins;
        providers.use?.(logins);
      },
    });
  }

  /** Afterwards, the providers know of a change that was just made through any node. */
  async refresh(): Promise<void> {
    await this.follower.refresh();
  }
}
