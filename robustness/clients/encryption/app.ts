import { isMessage } from '@bufbuild/protobuf';
import {
  GetEncryptionResponseSchema,
  PutDehydratedDeviceResponseSchema,
} from '../../../src/api/holdfast/v1/encryption_pb.js';
import { GrpcTransports } from '../../../src/client-node/grpc-transports.js';
import { KeyFolder } from '../../../src/client-node/key-folder.js';
import { ChatClient } from '../../../src/client/chat-client.js';
import type { DeviceRecord } from '../../../src/client/encryption/device.js';
import { Encryption } from '../../../src/client/encryption/encryption.js';
import { SecurityClient } from '../../../src/client/rpc/security-client.js';
import type { Failover } from '../../../src/client/transport/failover.js';
import type { Message, SavedSession } from '../../../src/client/types.js';

export type AppSetup = {
  readonly saved: SavedSession;
  readonly password: string;
  readonly folder: string;
  /** Whether to act as if the server had asked for a new dehydrated device, which it does only after megabytes. */
  isDehydratedDue(): boolean;
  onDehydrated(): void;
  /** Called with an identity that the device has created, before any server has it. */
  onIdentity(key: string): void;
  onError(error: unknown): void;
};

/** One running program on a device. Several can share a key folder. */
export class App {
  readonly client: ChatClient;
  readonly encryption: Encryption;
  private readonly transports = new GrpcTransports();
  private readonly stop = new AbortController();
  /** For every request. */
  readonly options = { signal: this.stop.signal };
  private following: Promise<void> | undefined;

  constructor(private readonly setup: AppSetup) {
    const { servers, token, accountId } = setup.saved;
    const createTransport = this.transports.create;
    // After a jump of the clock, replacing the identity needs the password again.
    const prove = async () => {
      await SecurityClient.of(this.client).prove({ password: setup.password });
      return true;
    };
    this.client = ChatClient.create({ servers, createTransport, addresses: 'grpc' }).as(
      token,
      undefined,
      prove,
    );
    this.client.extend((failover) => watchResponses(failover, setup));
    this.encryption = new Encryption(this.client, accountId, {
      store: new MortalFolder(setup, this.stop.signal),
      examine: async () => Promise.reject(new Error('this workload has no files')),
      onError: (error) => this.report(error),
    });
    this.client.useEncryption({ load: async () => Promise.resolve(this.encryption) });
  }

  get isKilled(): boolean {
    return this.stop.signal.aborted;
  }

  follow(onMessage: (message: Message) => void): void {
    const stream = this.client.subscribe({ kinds: ['group'], changes: true, personal: true });
    const follow = async () => {
      for await (const event of stream.events(this.stop.signal))
        if (event.type === 'message' || event.type === 'messageChanged') onMessage(event.message);
    };
    this.following = follow().catch((error: unknown) => this.report(error));
  }

  /** Like SIGKILL: running work can neither write nor send anything more. */
  async kill(): Promise<void> {
    this.stop.abort();
    await this.following;
    await this.encryption.close();
    this.transports.close();
  }

  private report(error: unknown): void {
    if (!this.isKilled) this.setup.onError(error);
  }
}

class MortalFolder extends KeyFolder {
  constructor(
    private readonly setup: AppSetup,
    private readonly killed: AbortSignal,
  ) {
    super(setup.folder, setup.saved.accountId);
  }

  override async set(...[name, value, options]: Parameters<KeyFolder['set']>): Promise<void> {
    this.killed.throwIfAborted();
    const next = name === 'device' && value && (JSON.parse(value) as DeviceRecord).nextSecrets;
    if (next) this.setup.onIdentity(next.identityId);
    await super.set(name, value, options);
  }
}

function watchResponses(failover: Failover, setup: AppSetup): void {
  const repeat = failover.repeat.bind(failover);
  failover.repeat = async (request, rules) => {
    const response = await repeat(request, rules);
    if (isMessage(response, GetEncryptionResponseSchema))
      response.dehydratedIsDue ||= setup.isDehydratedDue();
    if (isMessage(response, PutDehydratedDeviceResponseSchema)) setup.onDehydrated();
    return response;
  };
}
