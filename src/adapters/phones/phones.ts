import type {
  ContactKind,
  OutgoingPage,
  PageState,
  PagingProviders,
  SendResult,
} from '../../features/paging/contact-methods/paging-providers.js';
import type { Detour } from '../outbound-http/dial.js';
import { CallbackOrigins } from './callback-origins.js';
import type { WorkspaceAddresses } from './callback-origins.js';
import { CallbackReceiver } from './callback-receiver.js';
import { Ntfy } from './ntfy.js';
import type { PagingSettings } from './paging-settings.js';
import type { Provider } from './provider.js';
import { Pushover } from './pushover.js';
import { Twilio } from './twilio.js';

/** The configured providers of one node. */
export class Phones implements PagingProviders {
  readonly kinds: readonly ContactKind[];
  readonly phoneNumber: string | undefined;
  readonly ntfyUrl: string | undefined;
  readonly receiver: CallbackReceiver;
  private readonly providers = new Map<ContactKind, Provider>();
  private readonly origins: CallbackOrigins;
  private readonly pushover: Pushover | undefined;

  constructor(
    private readonly settings: PagingSettings,
    addresses: () => WorkspaceAddresses,
    detour?: Detour,
  ) {
    const { ntfy, twilio } = settings;
    const pushover = settings.pushover && new Pushover({ ...settings.pushover, detour });
    if (ntfy) this.providers.set('ntfy', new Ntfy({ ...ntfy, detour }));
    if (pushover) this.providers.set('pushover', pushover);
    for (const kind of ['sms', 'voice'] as const)
      if (twilio?.[kind]) this.providers.set(kind, new Twilio({ ...twilio, detour }, kind));
    this.pushover = pushover;
    this.kinds = [...this.providers.keys()];
    this.phoneNumber = twilio?.from;
    this.ntfyUrl = ntfy?.url;
    this.origins = new CallbackOrigins(settings, addresses);
    this.receiver = new CallbackReceiver({ origins: this.origins, pushover, twilio });
  }

  callsBack(kind: ContactKind): boolean {
    return this.originsFor(kind).length > 0;
  }

  async send(page: OutgoingPage, signal: AbortSignal): Promise<SendResult> {
    const provider = this.providers.get(page.kind);
    if (!provider) return { status: 'misconfigured', cause: 'the provider is not configured on this node' };
    return provider.send(page, await this.origins.readyFirst(this.originsFor(page.kind)), signal);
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

  private originsFor(kind: ContactKind): string[] {
    if (kind === 'ntfy') return this.origins.forPhones();
    const service = kind === 'pushover' ? this.settings.pushover : this.settings.twilio;
    return service ? this.origins.forService(service.url) : [];
  }
}
