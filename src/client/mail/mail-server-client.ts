import { MailServerService } from '../../api/holdfast/v1/mail_server_pb.js';
import type { MailServer, MailServerState, OAuth2Secrets } from '../../model/content/mail-server.js';
import { decodeMailServer, encodeMailServer } from '../../wire/mail-server.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from '../rpc/service-client.js';

export { isLoopbackHost, loginOf, mailProblems, usualMailPorts } from '../../model/content/mail-server.js';
export type {
  MailEncryption,
  MailServer,
  MailServerState,
  OAuth2Secrets,
} from '../../model/content/mail-server.js';

const rpc = MailServerService.method;

/** The API's methods for the workspace's mail server. They throw the same errors as the methods of `ChatClient`. */
export class MailServerClient extends ServiceClient {
  static of(client: ExtensibleClient): MailServerClient {
    return client.extend((failover) => new MailServerClient(failover));
  }

  async get(options: RequestOptions = {}): Promise<MailServerState> {
    const { server, inFile, passwordMissing } = await this.repeat(rpc.getMailServer, {}, options);
    return { server: server && decodeMailServer(server), inFile, passwordMissing };
  }

  /** `secret`: the password, or the secrets of OAuth2. '' keeps the stored one. Can throw PROOF_NEEDED. */
  async set(server: MailServer, secret: string | OAuth2Secrets, options: RequestOptions = {}): Promise<void> {
    const { clientSecret = '', refreshToken = '' } = typeof secret === 'string' ? {} : secret;
    const password = typeof secret === 'string' ? secret : '';
    const request = { server: encodeMailServer(server), password, clientSecret, refreshToken };
    await this.repeat(rpc.setMailServer, request, options);
  }

  /** Can throw PROOF_NEEDED. */
  async remove(options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.removeMailServer, {}, options);
  }
}
