import { ContactService } from '../../api/holdfast/v1/contact_pb.js';
import type {
  Contacts,
  ContactsUpdate,
  NewContactMethod,
  PagingStatus,
  PagingUpdate,
} from '../../model/content/contact-methods.js';
import { decodeContacts, decodePagingStatus } from '../../wire/contact-methods.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export { contactAddress, contactLimits, maxPagingLimits } from '../../model/content/contact-methods.js';
export type {
  ContactMethod,
  ContactState,
  ContactTest,
  Contacts,
  ContactsUpdate,
  NewContactMethod,
  PagingSettings,
  PagingStatus,
  PagingUpdate,
  ProviderState,
  ProviderStatus,
} from '../../model/content/contact-methods.js';
export { contactKinds } from '../../model/content/urgent-timeline.js';
export type { ContactKind } from '../../model/content/urgent-timeline.js';

const rpc = ContactService.method;

/**
 * The user's contact methods, and the paging settings for admins. No event reports changes to them.
 * Methods throw as those of `ChatClient`.
 */
export class ContactClient extends ServiceClient {
  static of(client: ExtensibleClient): ContactClient {
    return client.extend((failover) => new ContactClient(failover));
  }

  async get(options: RequestOptions = {}): Promise<Contacts> {
    return decodeContacts(requiredField((await this.repeat(rpc.getContacts, {}, options)).contacts));
  }

  /** Sends a verification code. `id` names the method in `contacts`. Can throw PROOF_NEEDED. */
  async add(
    method: NewContactMethod,
    options: RequestOptions = {},
  ): Promise<{ readonly id: string; readonly contacts: Contacts }> {
    const { id, contacts } = await this.once(rpc.addContactMethod, method, options);
    return { id, contacts: decodeContacts(requiredField(contacts)) };
  }

  /** Earlier codes stop working. */
  async sendCode(id: string, options: RequestOptions = {}): Promise<void> {
    await this.once(rpc.sendContactCode, { id }, options);
  }

  async verify(id: string, code: string, options: RequestOptions = {}): Promise<Contacts> {
    const { contacts } = await this.repeat(rpc.verifyContactMethod, { id, code }, options);
    return decodeContacts(requiredField(contacts));
  }

  async update(update: ContactsUpdate, options: RequestOptions = {}): Promise<Contacts> {
    return decodeContacts(requiredField((await this.repeat(rpc.updateContacts, update, options)).contacts));
  }

  /** The method's `lastTest` has the result. It changes again when the test is delivered or acknowledged. */
  async test(id: string, options: RequestOptions = {}): Promise<Contacts> {
    const { contacts } = await this.once(rpc.testContactMethod, { id }, options);
    return decodeContacts(requiredField(contacts));
  }

  async remove(id: string, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.removeContactMethod, { id }, options);
  }

  /** Only for admins. */
  async paging(options: RequestOptions = {}): Promise<PagingStatus> {
    return decodePagingStatus(await this.repeat(rpc.getPaging, {}, options));
  }

  /** Only for admins. Settings that are missing stay as they are. */
  async updatePaging(settings: PagingUpdate, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.updatePaging, { settings }, options);
  }
}
