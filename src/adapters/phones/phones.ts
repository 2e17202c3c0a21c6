import { isDeepStrictEqual } from 'node:util';
import type {
  ContactKind,
  OutgoingPage,
  PageState,
  PagingFailure,
  PagingProviders,
  ProviderLogin,
  Quota,
  SendResult,
} from '../../features/paging/contact-methods/paging-providers.js';
import { providerNames, type ProviderName } from '../../model/content/provider-setup.js';
import { contactKinds } from '../../model/content/urgent-timeline.js';
import type { Detour } from '../outbound-http/dial.js';
import { CallbackOrigins, type WorkspaceAddresses } from './callback-origins.js';
import { CallbackReceiver } from './callback-receiver.js';
import { Ntfy, ntfyRate } from './ntfy.js';
import { noPaging, withStored, type PagingSettings } from './paging-settings.js';
import type { Provider } from './provider.js';
import { Pushover } from './pushover.js';
import { Twilio } from './twilio.js';

type Network = {
  readonly detour?: Detour | undefined;
  /** Gets the URL of each stored provider that is used. */
  readonly allow?: (url: string) => void;
};

/** The providers of one node: those of its configuration file, and the stored ones. */
export class Phones implements PagingProviders {
  readonly inFile: readonly ProviderName[];
  readonly rates = { ntfy: ntfyRate };
  readonly receiver: CallbackReceiver;
  private readonly file: PagingSettings;
  private readonly origins: CallbackOrigins;
  private readonly providers = new Map<ContactKind, Provider>();
  private settings = noPaging;
  private pushover: Pushover | undefined;

  constructor(
    file: PagingSettings | undefined,
    addresses: () => WorkspaceAddresses,
    private readonly network: Network = {},
  ) {
    this.file = file ?? noPaging;
    this.inFile = providerNames.filter((name) => file?.[name]);
    this.origins = new CallbackOrigins(this.file, addresses);
    this.receiver = new CallbackReceiver(this.origins, () => ({
      pushover: this.pushover,
      twilio: this.settings.twilio,
    }));
    this.use([]);
  }

  get kinds(): readonly ContactKind[] {
    return contactKinds.filter((kind) => this.providers.has(kind));
  }

  get phoneNumber(): string | undefined {
    return this.settings.twilio?.from;
  }

  get ntfyUrl(): string | undefined {
    return this.settings.ntfy?.url;
  }

  /** Keeps a provider whose settings stay the same, because it queues its requests. */
  readonly use = (stored: readonly ProviderLogin[]): void => {
    const { detour, allow } = this.network;
    const before = this.settings;
    this.settings = withStored(this.file, stored);
    for (const { url } of stored) allow?.(url);
    const { ntfy, pushover, twilio } = this.settings;
    if (!isDeepStrictEqual(ntfy, before.ntfy)) this.offer('ntfy', ntfy && new Ntfy({ ...ntfy, detour }));
    if (!isDeepStrictEqual(pushover, before.pushover)) {
      this.pushover = pushover && new Pushover({ ...pushover, detour });
      this.offer('pushover', this.pushover);
    }
    if (!isDeepStrictEqual(twilio, before.twilio))
      for (const kind of ['sms', 'voice'] as const)
        this.offer(kind, twilio?.[kind] ? new Twilio({ ...twilio, detour }, kind) : undefined);
  };

  callsBack(kind: ContactKind): boolean {
    return this.originsFor(kind).length > 0;
  }

  async send(page: OutgoingPage, signal: AbortSignal): Promise<SendResult> {
    const provider = this.providers.get(page.kind);
    if (!provider) return { status: 'misconfigured', cause: 'the provider is not configured on this node' };
    return provider.send(page, await this.origins.readyFirst(this.originsFor(page.kind)), signal);
  }

  async check(kind: ContactKind, signal: AbortSignal): Promise<PagingFailure | undefined> {
    const result = await this.providers.get(kind)?.check(signal);
    return result && 'cause' in result ? result : undefined;
  }

  async quota(kind: ContactKind, signal: AbortSignal): Promise<Quota | undefined> {
    return this.providers.get(kind)?.quota?.(signal);
  }

  async cancel(kind: ContactKind, reference: string, signal: AbortSignal): Promise<boolean> {
    return this.providers.get(kind)?.cancel?.(reference, signal) ?? true;
  }

  async cancelRepeats(tag: string, signal: AbortSignal): Promise<boolean> {
    return this.pushover?.cancelRepeats(tag, signal) ?? true;
  }

  async state(kind: ContactKind, reference: string, signal: AbortSignal): Promise<PageState | undefined> {
    return this.providers.get(kind)?.state?.(reference, signal);
  }

  private offer(kind: ContactKind, provider: Provider | undefined): void {
    if (provider) this.providers.set(kind, provider);
    else this.providers.delete(kind);
  }

  private originsFor(kind: ContactKind): string[] {
    if (kind === 'ntfy') return this.origins.forPhones();
    const service = kind === 'pushover' ? this.settings.pushover : this.settings.twilio;
    return service ? this.origins.forService(service.url) : [];
  }
}
