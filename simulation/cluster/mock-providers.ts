import type {
  HookClient,
  HookHttpRequest,
} from '../../src/features/integrations/bots/outgoing-hooks/hook-client.js';
import type {
  OutgoingPage,
  PagingProviders,
} from '../../src/features/paging/contact-methods/paging-providers.js';
import type { ChatOptions } from '../../src/features/create-chat.js';
import type { Email, MailService } from '../../src/features/messaging/notifications/email/mail-service.js';
import type { PushServices } from '../../src/features/messaging/notifications/push/push-service.js';
import { contactKinds, type DeliveryMethod } from '../../src/model/content/urgent-timeline.js';
import type { PushPayload } from '../../src/model/push-payload.js';
import { withReadBarrier } from '../../src/storage/kv/read-barrier.js';
import { world } from '../world/world.js';
import type { SimulatedCluster } from './simulated-cluster.js';
import { publicUrl } from './simulated-node.js';

/** `unanswered`: the provider has done it, but its response is lost. */
type Fate = 'accepted' | 'down' | 'throttled' | 'unanswered';

/** Decides about a request in place of the faults. `sent`: its content as JSON. */
export type Script = (method: DeliveryMethod, sent: string) => Fate | undefined;

/** Milliseconds for which a provider that throttles asks to wait, and by which a report can be late. */
const retryAfter = 20_000;
const maxReportDelay = 30_000;

/** Push services, paging providers, a mail server and the receivers of hooks, with all that has reached them. */
export class MockProviders {
  /** `device`: the end of the endpoint. `time`: by `Date.now`. */
  readonly pushes: { readonly device: string; readonly time: number; readonly payload: PushPayload }[] = [];
  readonly pages: OutgoingPage[] = [];
  /** Pushover rings until a page is canceled. By reference. */
  readonly repeating = new Map<string, OutgoingPage>();
  readonly emails: Email[] = [];
  readonly hookRequests: HookHttpRequest[] = [];
  /** Each page and each cleared notification uses it. Default: unlimited. */
  ntfyQuota: { left: number; readonly most: number } | undefined;
  script: Script = () => undefined;

  constructor(private readonly cluster: SimulatedCluster) {}

  get options(): ChatOptions {
    const mail = { service: this.mail(), pages: () => [publicUrl], patience: 4 * 3_600_000 };
    return { push: this.push(), paging: this.paging(), mail, hooks: { caller: this.hooks() } };
  }

  private push(): PushServices {
    return {
      accepts: () => true,
      newKeyPair: () => ({ publicKey: new Uint8Array(65), privateKey: new Uint8Array(32) }),
      isValid: () => true,
      mayWithdraw: () => true,
      pause: () => 0,
      close: () => undefined,
      send: async ({ endpoint }, { text }) => {
        const [device, payload] = [endpoint.replace(/.*\//, ''), JSON.parse(text) as PushPayload];
        const fate = await this.request(
          `push of message ${payload.seq} to ${device}`,
          () => this.pushes.push({ device, payload, time: Date.now() }),
          ['push', payload],
        );
        return fate === 'accepted' ? fate : fate === 'throttled' ? retryAfter : 1_000;
      },
    };
  }

  /** `use`: gets a node's stored providers. */
  paging(use?: PagingProviders['use']): PagingProviders {
    const cancel = async (matches: (reference: string, page: OutgoingPage) => boolean): Promise<boolean> =>
      (await this.request('cancellation of a page', () => {
        for (const [reference, page] of this.repeating)
          if (matches(reference, page)) this.repeating.delete(reference);
      })) === 'accepted';
    return {
      kinds: contactKinds,
      ...(use && { use }),
      callsBack: () => true,
      state: () => Promise.resolve({ status: 'pending' }),
      quota: async (kind) => {
        if (kind !== 'ntfy' || !this.ntfyQuota) return undefined;
        return (await this.request('quota of ntfy', () => undefined)) === 'accepted'
          ? { ...this.ntfyQuota }
          : undefined;
      },
      cancel: async (kind, wanted) => this.takeQuota(kind) && cancel((reference) => reference === wanted),
      cancelRepeats: async (tag) => cancel((_, page) => page.tag === tag),
      send: async (page) => {
        if (!this.takeQuota(page.kind)) return { status: 'temporary', cause: 'quota', isThrottled: true };
        let reference = '';
        const fate = await this.request(
          `${page.kind} ${page.purpose} to ${page.address}`,
          () => {
            reference = String(this.pages.push(page));
            if (page.kind === 'pushover' && page.purpose === 'page') this.repeating.set(reference, page);
            if (page.kind === 'sms' && page.token) this.reportDelivery(page.token);
          },
          [page.kind, page],
        );
        if (fate === 'accepted') return { status: fate, reference };
        return {
          status: 'temporary',
          cause: fate,
          ...(fate === 'throttled' && { retryAfter, isThrottled: true }),
        };
      },
    };
  }

  private takeQuota(method: DeliveryMethod): boolean {
    if (method !== 'ntfy' || !this.ntfyQuota) return true;
    if (this.ntfyQuota.left === 0) return false;
    this.ntfyQuota.left -= 1;
    return true;
  }

  private mail(): MailService {
    return {
      close: () => undefined,
      send: async (email, onReady) => {
        try {
          await onReady?.();
        } catch {
          return { result: 'later', answer: 'withdrawn' };
        }
        const fate = await this.request(
          `email "${email.subject}" to ${email.to}`,
          () => this.emails.push(email),
          ['email', email],
        );
        return { result: fate === 'accepted' || fate === 'down' ? fate : 'later', answer: fate };
      },
    };
  }

  private hooks(): HookClient {
    const statuses = { accepted: 200, down: 503, throttled: 429, unanswered: 0 };
    return {
      accepts: () => true,
      call: async (request) => {
        const fate = await this.request(`hook ${request.url}`, () => this.hookRequests.push(request), [
          'hook',
          request,
        ]);
        return {
          status: statuses[fate],
          problem: fate,
          wait: fate === 'throttled' ? retryAfter : 0,
          type: '',
          body: '',
        };
      },
    };
  }

  /** To any node, and sometimes before `send` has returned. Like Twilio, it doesn't retry. */
  private reportDelivery(token: string): void {
    const { environment, nodes } = this.cluster;
    const node = environment.random.pick(nodes);
    const delay = environment.random.next() * (environment.meets('providers') ? maxReportDelay : 500);
    const report = async (): Promise<void> =>
      node.chat.pagingCallbacks.stateChanged(token, { status: 'delivered' });
    world.after(
      delay,
      () =>
        void withReadBarrier(report).catch((err: unknown) =>
          node.logger.warn({ err }, 'a delivery report was refused'),
        ),
      node,
    );
  }

  private async request(name: string, effect: () => unknown, sent?: [DeliveryMethod, object]): Promise<Fate> {
    const { environment } = this.cluster;
    const { random } = environment;
    const trip = (): Promise<void> => world.sleep(10 + 300 * random.next() * random.next());
    await trip();
    const fate =
      (sent && this.script(sent[0], JSON.stringify(sent[1]))) ??
      (environment.meets('providers') ? random.pick<Fate>(['down', 'throttled', 'unanswered']) : 'accepted');
    environment.trace?.add('step', `  ${name}: ${fate}`);
    if (fate === 'accepted' || fate === 'unanswered') effect();
    await trip();
    return fate;
  }
}
