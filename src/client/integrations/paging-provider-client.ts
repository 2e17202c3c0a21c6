import { PagingProviderService } from '../../api/holdfast/v1/paging_provider_pb.js';
import type { ProviderName, ProviderSettings, ProviderSetup } from '../../model/content/provider-setup.js';
import { decodeProviderSettings, pagingProviderNames } from '../../wire/provider-setup.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from '../rpc/service-client.js';

export {
  isExposed,
  isProviderUrl,
  providerKinds,
  providerLoginOf,
  providerNames,
  trimProviderUrl,
  usualProviderUrls,
} from '../../model/content/provider-setup.js';
export type { ProviderName, ProviderSettings, ProviderSetup } from '../../model/content/provider-setup.js';

const rpc = PagingProviderService.method;
/** Milliseconds for saving, which includes a check of a provider that may not respond. */
const deadline = 15_000;

/** The paging providers that are stored in the workspace. Methods throw as those of `ChatClient`. */
export class PagingProviderClient extends ServiceClient {
  static of(client: ExtensibleClient): PagingProviderClient {
    return client.extend((failover) => new PagingProviderClient(failover));
  }

  async list(options: RequestOptions = {}): Promise<ProviderSetup[]> {
    const { providers } = await this.repeat(rpc.listPagingProviders, {}, options);
    return providers.flatMap(({ provider: value, settings: stored, inFile, hasSecret, secretMissing }) => {
      const provider = pagingProviderNames.nameOf(value);
      const settings = stored && decodeProviderSettings(stored);
      return provider ? { provider, settings, inFile, hasSecret, secretMissing } : [];
    });
  }

  /** `secret`: undefined keeps the stored one, unless the URL or the account changes. Can throw PROOF_NEEDED. */
  async set(
    provider: ProviderName,
    settings: ProviderSettings,
    secret: string | undefined,
    options: RequestOptions = {},
  ): Promise<void> {
    const request = { provider, settings };
    await this.repeat(
      rpc.setPagingProvider,
      { ...request, ...(secret !== undefined && { secret }) },
      { ...options, deadline },
    );
  }

  /** Can throw PROOF_NEEDED. */
  async remove(provider: ProviderName, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.removePagingProvider, { provider }, options);
  }
}
