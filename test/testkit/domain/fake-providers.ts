import type {
  OutgoingPage,
  PageState,
  PagingFailure,
  PagingProviders,
  Quota,
  SendResult,
} from '../../../src/features/paging/contact-methods/paging-providers.js';
import { contactKinds, type ContactKind } from '../../../src/model/content/urgent-timeline.js';

/** All providers in memory. A send's reference is its position in `sent`. */
export class FakeProviders implements PagingProviders {
  kinds: readonly ContactKind[] = contactKinds;
  ntfyUrl = 'https://ntfy.example';
  readonly sent: OutgoingPage[] = [];
  readonly canceled: ContactKind[] = [];
  readonly canceledTags: string[] = [];
  readonly failures = new Map<ContactKind, PagingFailure>();
  readonly states = new Map<ContactKind, PageState>();
  readonly quotas = new Map<ContactKind, Quota>();

  /** The accepted pages, without codes and tests. */
  get pages(): OutgoingPage[] {
    return this.sent.filter(({ purpose }) => purpose === 'page');
  }

  get lastCode(): string {
    const text = this.sent.findLast(({ purpose }) => purpose === 'code')?.text ?? '';
    return text.replace(/\D/g, '').slice(0, 6);
  }

  callsBack(): boolean {
    return true;
  }

  send(page: OutgoingPage): Promise<SendResult> {
    const failure = this.failures.get(page.kind);
    return Promise.resolve(failure ?? { status: 'accepted', reference: String(this.sent.push(page)) });
  }

  quota(kind: ContactKind): Promise<Quota | undefined> {
    return Promise.resolve(this.quotas.get(kind));
  }

  cancel(kind: ContactKind): Promise<boolean> {
    this.canceled.push(kind);
    return Promise.resolve(true);
  }

  cancelRepeats(tag: string): Promise<boolean> {
    this.canceledTags.push(tag);
    return Promise.resolve(true);
  }

  state(kind: ContactKind): Promise<PageState | undefined> {
    return Promise.resolve(this.states.get(kind));
  }
}
