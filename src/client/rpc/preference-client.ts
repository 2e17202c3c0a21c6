import { LayoutSchema } from '../../api/holdfast/v1/account_pb.js';
import { PreferenceService } from '../../api/holdfast/v1/preference_pb.js';
import type { Layout, Preferences } from '../../model/layout.js';
import { namesOf } from '../../wire/enum-names.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

const rpc = PreferenceService.method;

/**
 * What the user chooses for all devices. The event `preferencesChanged` tells of changes. All methods are idempotent,
 * and throw the same errors as those of `ChatClient`.
 */
export class PreferenceClient extends ServiceClient {
  static of(client: ExtensibleClient): PreferenceClient {
    return client.extend((failover) => new PreferenceClient(failover));
  }

  async get(options: RequestOptions = {}): Promise<Preferences> {
    const layout = namesOf(LayoutSchema).nameOf((await this.repeat(rpc.getPreferences, {}, options)).layout);
    return layout ? { layout } : {};
  }

  /** Undefined: the service's default. */
  async setLayout(layout: Layout | undefined, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setLayout, { layout }, options);
  }
}
