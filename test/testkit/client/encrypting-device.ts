import { cp, rm } from 'node:fs/promises';
import { expect, onTestFinished } from 'vitest';
import { useKeyFolder } from '../../../src/client-node/node-encryption.js';
import type { ChatClient } from '../../../src/client/chat-client.js';
import { Encryption } from '../../../src/client/encryption/encryption.js';
import { allPages } from '../../../src/client/rpc/all-pages.js';
import type { Message, MessageExtras, SavedSession } from '../../../src/client/types.js';
import { temporaryFolder } from '../temporary-folder.js';
import { clientOf, password, signUp } from './chat-user.js';

type Connect = (servers: readonly string[]) => ChatClient;

/** One session with its key folder. The test fails if the device reports an error. */
export class EncryptingDevice {
  recoveryKey = '';

  private constructor(
    readonly saved: SavedSession,
    readonly folder: string,
    readonly client: ChatClient,
    readonly encryption: Encryption,
    private readonly connect: Connect,
    /** What the device has reported. A test that expects errors removes them. */
    readonly errors: unknown[],
  ) {}

  static async open(
    saved: SavedSession,
    folder?: string,
    connect: Connect = clientOf,
  ): Promise<EncryptingDevice> {
    const stateFolder = folder ?? (await temporaryFolder());
    const client = connect(saved.servers).as(saved.token);
    const errors: unknown[] = [];
    useKeyFolder(client, { stateFolder, accountId: saved.accountId, onError: (error) => errors.push(error) });
    const encryption = await Encryption.of(client);
    onTestFinished(async () => {
      await encryption.close();
      expect(errors, errors.map(String).join()).toEqual([]);
    });
    return new EncryptingDevice(saved, stateFolder, client, encryption, connect, errors);
  }

  /** A new account that has set up encryption. */
  static async setUp(
    servers: readonly string[],
    username: string,
    connect?: Connect,
  ): Promise<EncryptingDevice> {
    const device = await EncryptingDevice.open(await signUp(servers, username), undefined, connect);
    device.recoveryKey = await device.encryption.setUp();
    return device;
  }

  /** Another session of the same person, without keys. */
  async signInElsewhere(): Promise<EncryptingDevice> {
    const { username, servers } = this.saved;
    const { saved } = await clientOf(servers).logIn({ username, password, deviceName: 'test' });
    const device = await EncryptingDevice.open({ ...saved, servers }, undefined, this.connect);
    device.recoveryKey = this.recoveryKey;
    return device;
  }

  async recoverElsewhere(): Promise<EncryptingDevice> {
    const device = await this.signInElsewhere();
    await device.encryption.recover(this.recoveryKey);
    return device;
  }

  /** Another process with the same session and folder. */
  async again(): Promise<EncryptingDevice> {
    const device = await EncryptingDevice.open(this.saved, this.folder, this.connect);
    device.recoveryKey = this.recoveryKey;
    return device;
  }

  /** Copies the device's files. Returns a function that puts the copy back, as a restored computer does. */
  async snapshot(): Promise<() => Promise<void>> {
    const copy = await temporaryFolder();
    await cp(this.folder, copy, { recursive: true });
    return async () => {
      await this.encryption.close();
      this.encryption.noteKeys();
      await rm(this.folder, { recursive: true });
      await cp(copy, this.folder, { recursive: true });
    };
  }

  async say(conversationId: string, text: string, extras: MessageExtras = {}): Promise<Message> {
    const clientMessageId = this.client.random.id();
    return this.client.sendMessage({ target: { conversationId }, text, clientMessageId, ...extras });
  }

  /** Oldest first, without events. */
  async messages(conversationId: string): Promise<readonly Message[]> {
    const target = { conversationId };
    const all = await allPages(async (page) => this.client.listMessages({ target, afterSeq: 0, ...page }));
    return all.filter(({ event }) => !event);
  }

  /** The texts, or the state in brackets for a message that is unreadable. */
  async read(conversationId: string): Promise<readonly string[]> {
    const messages = await this.messages(conversationId);
    return messages.map(({ text, encryption }) => (text.startsWith('🔒') ? `[${encryption}]` : text));
  }

  async sessionId(): Promise<string> {
    return (await this.client.listSessions()).find(({ current }) => current)?.id ?? '';
  }
}
