import { createClient } from '@connectrpc/connect';
import { PreferenceService } from '../../api/holdfast/v1/preference_pb.js';
import type { Layout, Preferences } from '../../model/layout.js';
import { layouts } from '../../wire/layouts.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';

/**
 * What the user chooses for all devices. The event `preferencesChanged` tells of changes. All methods are idempotent,
 * and throw the same errors as those of `ChatClient`.
 */
export class PreferenceClient {
  /** Private at run time too, because it contains the token. */
  readonly #calls: Failover;

  private constructor(calls: Failover) {
    this.#calls = calls;
  }

  static of(client: ExtensibleClient): PreferenceClient {
    return client.extend((calls) => new PreferenceClient(calls));
  }

  async get(options: RequestOptions = {}): Promise<Preferences> {
    const response = await this.#calls.repeat(
      ({ transport }, call) => createClient(PreferenceService, transport).getPreferences({}, call),
      options,
    );
    const layout = layouts.nameOf(response.layout);
    return layout ? { layout } : {};
  }

  /** Undefined: the service's default. */
  async setLayout(layout: Layout | undefined, options: RequestOptions = {}): Promise<void> {
    const request = layout ? { layout: layouts.valueOf(layout) } : {};
    await this.#calls.repeat(
      ({ transport }, call) => createClient(PreferenceService, transport).setLayout(request, call),
      options,
    );
  }
}
