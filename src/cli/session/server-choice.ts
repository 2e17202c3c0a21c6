import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import {
  chooseSecurity,
  parseServer,
  plainText,
  type ConnectionSecurity,
  type NamedServer,
} from '../../client-node/connection-security.js';
import { GrpcTransports } from '../../client-node/grpc-transports.js';
import type { KnownServers } from '../../client-node/servers-file.js';
import { ChatClient, type ChatClientOptions } from '../../client/chat-client.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { whyUnreadable } from '../../platform/text/why-unreadable.js';
import { variable, type Environment, type GlobalOptions } from '../arguments/global-options.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { findServersOf, linkOrigin } from '../../client-node/link-servers.js';

const timeoutSeconds = { usual: 5, min: 0.1, max: 3_600 };

/** The servers that a command names with --server, --ca or the environment, and the connections to all servers. */
export class ServerChoice {
  /** Set by `secure`. */
  security: ConnectionSecurity = plainText;
  /** Whether a client has called a server. */
  isUsed = false;
  private trusted: Buffer | undefined;
  /** Set by `follow`. */
  private linked: readonly string[] = [];
  private readonly transports = new GrpcTransports();

  constructor(
    private readonly options: GlobalOptions,
    private readonly env: Environment,
  ) {}

  /** Addresses of the named servers; undefined if none is named. Throws CliError. */
  get named(): readonly string[] | undefined {
    const servers = this.parsed;
    return servers.length > 0 ? servers.map(({ address }) => address) : undefined;
  }

  /** Milliseconds that a call keeps trying. Throws CliError. */
  get requestTimeout(): number {
    const { usual, min, max } = timeoutSeconds;
    const seconds = Number(variable(this.env, 'HOLDFAST_TIMEOUT') ?? usual);
    if (seconds >= min && seconds <= max) return Math.round(seconds * 1_000);
    throw new CliError(
      exitStatus.usage,
      `HOLDFAST_TIMEOUT must be a number of seconds from ${min} to ${max}`,
    );
  }

  /** Variables that name the same servers to another command. */
  get environment(): Environment {
    const { typed, ca } = this;
    return {
      ...(typed.length > 0 && { HOLDFAST_SERVER: typed.join(',') }),
      ...(ca !== undefined && { HOLDFAST_CA: ca }),
    };
  }

  /** Another user's servers tell how to connect to the named ones only if they are the same. */
  relevant(known: KnownServers | undefined): KnownServers | undefined {
    const { named } = this;
    return !named || named.some((server) => known?.servers.includes(server)) ? known : undefined;
  }

  /** Uses the servers of a link's workspace, unless the command names some. Returns why it can't. Throws CliError. */
  async follow(link: string): Promise<string | undefined> {
    const origin = linkOrigin(link);
    if (!origin || this.named) return undefined;
    const { ca, requestTimeout } = this;
    const trusted = ca === undefined ? undefined : await readAuthorities(ca);
    try {
      this.linked = await findServersOf(origin, trusted, requestTimeout);
      return undefined;
    } catch (error) {
      return `Could not connect to ${origin.origin}: ${errorMessage(error).replace(/^\[\w+\] /, '')}`;
    }
  }

  /** Chooses between TLS and plain text. `known`: the servers of earlier logins. Throws CliError. */
  async secure(known: KnownServers | undefined): Promise<void> {
    const security = chooseSecurity(this.parsed, this.ca, known);
    if (!security) {
      const message =
        "You can't mix http:// and https:// server addresses, or use --ca with an http:// address.";
      throw new CliError(exitStatus.usage, message);
    }
    const { ca } = security;
    this.trusted = ca === undefined ? undefined : await readAuthorities(ca);
    this.security = security;
  }

  /** A client that is not logged in. */
  connect(
    servers: readonly string[],
    stored: Pick<ChatClientOptions, 'onServers' | 'rewind' | 'onRewind'> = {},
  ): ChatClient {
    const { transports, security, trusted } = this;
    const create = security.tls ? transports.secure({ ca: trusted }) : transports.create;
    const createTransport: typeof create = (...args) => {
      this.isUsed = true;
      return create(...args);
    };
    const preferNear = this.named ?? true;
    return ChatClient.create({
      servers,
      createTransport,
      addresses: 'grpc',
      ...stored,
      patience: this.requestTimeout,
      preferNear,
    });
  }

  close(): void {
    this.transports.close();
  }

  private get parsed(): readonly NamedServer[] {
    return this.typed.map((text) => {
      const server = parseServer(text);
      if (server) return server;
      const message = `${text} is not a valid server address. Use HOST:PORT or https://HOST:PORT.`;
      throw new CliError(exitStatus.usage, message);
    });
  }

  private get typed(): readonly string[] {
    if (this.linked.length > 0) return this.linked;
    const { server = [] } = this.options;
    return server.length > 0
      ? server
      : (variable(this.env, 'HOLDFAST_SERVER') ?? '').split(',').filter(Boolean);
  }

  /** Absolute path of the named authority. */
  private get ca(): string | undefined {
    const path = this.options.ca ?? variable(this.env, 'HOLDFAST_CA');
    return path === undefined ? undefined : resolve(path);
  }
}

async function readAuthorities(path: string): Promise<Buffer> {
  try {
    return await readFile(path);
  } catch (cause) {
    const message = `The CA certificate ${path} cannot be read: ${whyUnreadable(cause)}`;
    throw new CliError(exitStatus.usage, message, { cause, hint: 'To use a different one, add --ca FILE.' });
  }
}
