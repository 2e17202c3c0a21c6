import { create } from '@bufbuild/protobuf';
import {
  MailLanguage,
  MailService,
  MailSettingsSchema,
  type MailSettings as ApiSettings,
} from '../../api/holdfast/v1/mail_pb.js';
import { pick } from '../codec/pick.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export type MailSettings = {
  /** The servers send mail. */
  readonly available: boolean;
  /** The confirmed address; '': none. */
  readonly address: string;
  /** Mail contains the beginnings of messages. */
  readonly withText: boolean;
  /** The address to which the last code was sent, while it can be entered; '': none. */
  readonly unconfirmedAddress: string;
  /** The last address was forgotten because its mail server refused it for good. */
  readonly refused: boolean;
};

export type MailSettingsUpdate = Pick<MailSettings, 'address' | 'withText'> & {
  readonly language: 'en' | 'de';
};

const rpc = MailService.method;

/** The API's methods for mail about unread messages. They throw the same errors as the methods of `ChatClient`. */
export class MailClient extends ServiceClient {
  static of(client: ExtensibleClient): MailClient {
    return client.extend((failover) => new MailClient(failover));
  }

  async get(options: RequestOptions = {}): Promise<MailSettings> {
    return settingsOf((await this.repeat(rpc.getMail, {}, options)).mail);
  }

  /** Sends a code to a new address. */
  async set(update: MailSettingsUpdate, options: RequestOptions = {}): Promise<MailSettings> {
    const language = update.language === 'de' ? MailLanguage.GERMAN : MailLanguage.UNSPECIFIED;
    return settingsOf((await this.once(rpc.setMail, { ...update, language }, options)).mail);
  }

  /** `requireProof`: throws PROOF_NEEDED instead of confirming an address that would get no password reset links. */
  async confirm(
    code: string,
    { requireProof = false, ...options }: RequestOptions & { readonly requireProof?: boolean } = {},
  ): Promise<MailSettings> {
    return settingsOf((await this.once(rpc.confirmMail, { code, requireProof }, options)).mail);
  }

  async remove(options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.removeMail, {}, options);
  }
}

function settingsOf(mail: ApiSettings = create(MailSettingsSchema)): MailSettings {
  return pick(mail, 'available', 'address', 'withText', 'unconfirmedAddress', 'refused');
}
