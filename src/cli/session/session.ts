import { hostname } from 'node:os';
import { DraftFolder } from '../../client-node/draft-folder.js';
import { EncryptedNames } from '../../client-node/encrypted-names.js';
import { FileCopies } from '../../client-node/file-copies.js';
import { clearKeys } from '../../client-node/node-encryption.js';
import { OutboxFolder } from '../../client-node/outbox-folder.js';
import { SentFolder } from '../../client-node/sent-folder.js';
import { defaultServer } from '../../client-node/servers-file.js';
import { SessionFile } from '../../client-node/session-file.js';
import { StateError } from '../../client-node/state-error.js';
import { configFolder, stateFolder } from '../../client-node/state-folder.js';
import { StreamFile } from '../../client-node/stream-file.js';
import { systemClock } from '../../client/async/clock.js';
import { systemRandom } from '../../client/async/random.js';
import {
  isStep,
  type ChatClient,
  type DeviceInfo,
  type Login,
  type LoginAttempt,
  type LoginStep,
} from '../../client/chat-client.js';
import { printable } from '../../client/display-text/printable.js';
import type { FileClient } from '../../client/files/file-client.js';
import { grpcFiles, type ReadableContent } from '../../client/files/grpc-file-transfer.js';
import { resetLinkOf, resetPassword } from '../../client/login/anonymous-requests.js';
import { SignInClient } from '../../client/login/sign-in-client.js';
import { NameTaken, findWay, logInWithSso, type ShownCode } from '../../client/login/sso-login.js';
import { Outbox } from '../../client/outbox.js';
import { ClientSender } from '../../client/outbox/client-sender.js';
import { PersistedFiles } from '../../client/outbox/outbox-files.js';
import { OutboxHistory } from '../../client/outbox/outbox-history.js';
import { LostMessages } from '../../client/rewind/lost-messages.js';
import { SentLog } from '../../client/rewind/sent-log.js';
import { SecurityClient } from '../../client/rpc/security-client.js';
import type { Account, SavedSession, SessionIdentity } from '../../client/types.js';
import { errorMessage } from '../../platform/text/error-message.js';
import { nearest } from '../../platform/text/nearest.js';
import { programName } from '../../platform/text/program-name.js';
import type { Logins } from '../../terminal/login/logins.js';
import { variable, type Environment, type GlobalOptions } from '../arguments/global-options.js';
import { CliError, exitStatus } from '../errors/cli-error.js';
import { asCliError } from '../errors/report-error.js';
import { Output } from '../output/output.js';
import { useEncryption } from './device-encryption.js';
import { PasswordInput } from './password-input.js';
import { ServerChoice } from './server-choice.js';

/** Milliseconds after which a command asks again which servers there are. */
const askEvery = 3_600_000;
/** Milliseconds to wait for the answer. */
const askPatience = 2_000;

/** One run of a command: the user that it acts as, and everything that it opens. */
export class CliSession {
  readonly output: Output;
  readonly passwords = new PasswordInput(process.stdin, process.stderr);
  readonly stateFolder: string;
  readonly file: SessionFile;
  /** The client that the command uses. */
  client: ChatClient | undefined;
  /** What the user has sent lately; undefined before a login is loaded. */
  sent: SentLog | undefined;
  /** The arguments have message numbers, which are void if the command learns of a rewind. */
  hasNumbers = false;
  private readonly servers: ServerChoice;
  private saved: SavedSession | undefined;
  /** The session whose token a server has rejected. */
  private ended: SavedSession | undefined;
  private outboxes: Outbox[] = [];
  /** Resolves once all files are written. */
  private written: Promise<void> = Promise.resolve();

  constructor(
    readonly options: GlobalOptions,
    private readonly env: Environment,
  ) {
    this.output = new Output(options);
    this.servers = new ServerChoice(options, env);
    this.stateFolder = stateFolder(env);
    this.file = new SessionFile(this.stateFolder, configFolder(env));
  }

  /** The user that --as or the environment names. */
  get as(): string | undefined {
    return this.options.as ?? variable(this.env, 'HOLDFAST_AS');
  }

  /** All addresses that the command knows; the one in use comes first. */
  get triedServers(): readonly string[] {
    return this.client?.servers ?? [];
  }

  /** The user's other servers, which the command does not use because it names some. */
  get untriedServers(): readonly string[] {
    return this.saved?.servers.filter((server) => !this.triedServers.includes(server)) ?? [];
  }

  /** The user's outbox, if the command has called a server as this user and has not opened the outbox itself. */
  async unopenedOutbox(): Promise<Outbox | undefined> {
    const { client, saved } = this;
    if (!client || !saved || !this.servers.isUsed || this.outboxes.length > 0) return undefined;
    return this.outbox(client, saved);
  }

  /** A client for the user that the command acts as. Throws CliError if nobody is logged in. */
  async loggedIn(): Promise<{ readonly client: ChatClient; readonly saved: SavedSession }> {
    const saved = await this.file.find(this.as);
    if (!saved) throw await this.notLoggedIn();
    this.saved = saved;
    await this.servers.secure(await this.file.servers.load(saved.username));
    const { named } = this.servers;
    const client = this.connectSaved(saved, named ?? saved.servers, !named);
    client.rewinds.subscribe(() =>
      this.output.note(
        'The workspace was restored, so message numbers may have changed. Check a message\'s number with "read" before you use it.',
      ),
    );
    this.client = client.as(
      saved.token,
      () => {
        this.ended = saved;
        this.sent?.clear({ keepLost: true });
      },
      async () => this.prove(),
    );
    this.addEncryption(this.client, saved);
    this.sent = new SentLog(new SentFolder(this.stateFolder, saved.accountId), client.rewinds);
    return { client: this.hasNumbers ? this.client.pinGeneration() : this.client, saved };
  }

  /** A client with the token in HOLDFAST_ONCALL_TOKEN, which needs no files. Undefined without one. Throws CliError. */
  async withOnCallToken(): Promise<ChatClient | undefined> {
    const token = variable(this.env, 'HOLDFAST_ONCALL_TOKEN')?.trim();
    if (token === undefined || this.options.as !== undefined) return undefined;
    const { named } = this.servers;
    if (!named)
      throw new CliError(exitStatus.usage, 'HOLDFAST_ONCALL_TOKEN also needs HOLDFAST_SERVER or --server.');
    if (!/^[\w-]+$/.test(token))
      throw new CliError(exitStatus.usage, 'HOLDFAST_ONCALL_TOKEN must contain only the token.');
    await this.servers.secure(undefined);
    this.client = this.servers.connect(named).as(token);
    return this.client;
  }

  /** Undefined unless the command has called a server as a user. */
  lostMessages(): LostMessages | undefined {
    const { client, sent, saved } = this;
    return client && sent && saved && this.servers.isUsed ? new LostMessages(client, sent) : undefined;
  }

  /** Commands get no events, so this asks once an hour which sent messages were deleted or edited. Ignores failures. */
  async refreshSent(): Promise<void> {
    const { client, sent, saved } = this;
    if (!client || !sent || !saved || !this.servers.isUsed) return;
    const folder = new SentFolder(this.stateFolder, saved.accountId);
    if (!(await folder.claimRefresh(Date.now(), askEvery).catch(() => false))) return;
    sent.prune(Date.now());
    await sent.refresh(client, AbortSignal.timeout(askPatience));
  }

  /** Names of the other users who are logged in on this machine. */
  async others({ username }: SavedSession): Promise<readonly string[]> {
    return (await this.file.names()).filter((name) => name !== username.toLowerCase());
  }

  /**
   * Asks which servers there are, at most once an hour for each user. So a user who stays logged in for long learns the
   * addresses of new nodes before the old ones are gone. Ignores failures.
   */
  async learnServers(): Promise<void> {
    const { client, saved } = this;
    if (!client || !saved || this.servers.named) return;
    const { servers } = this.file;
    const due = { now: false };
    this.write(async () => {
      const known = await servers.load(saved.username);
      due.now = known !== undefined && Date.now() - (known.askTime ?? 0) >= askEvery;
      if (known && due.now) await servers.save(saved.username, { ...known, askTime: Date.now() });
    });
    await this.written;
    if (!due.now) return;
    await askServers(client);
  }

  /** Everything that the full-screen client needs for logging in and out. */
  async logins(): Promise<Logins> {
    const named = this.servers.named ?? [];
    const latest = await this.file.servers.latest();
    const fallback = named.length > 0 ? [] : (latest?.servers ?? [defaultServer]);
    await this.servers.secure(this.servers.relevant(latest));
    return {
      stateFolder: this.stateFolder,
      wanted: this.as,
      deviceName: device().deviceName,
      program: programName(),
      find: () => this.file.find(this.as),
      anonymous: (known, rewind) => this.servers.connect([...named, ...(known ?? fallback)], { rewind }),
      // The saved servers are added to the named ones, so that the client keeps working if those fail.
      clientOf: async (saved) => {
        await this.servers.secure(await this.file.servers.load(saved.username));
        return this.connectSaved(saved, [...named, ...saved.servers]);
      },
      requireWritable: (username) => this.file.requireWritable(username),
      remember: (saved) => this.save(this.servers.connect(saved.servers), saved),
      useEncryption: (client, { accountId }, options) =>
        useEncryption(client, { stateFolder: this.stateFolder, accountId, ...options }),
      forgetKeys: (saved) => this.forgetKeys(saved),
      forget: (saved) => this.logOut(saved),
      forgetAccount: (saved) => this.forget(saved),
    };
  }

  /** Removes a session that has ended. The user's servers stay known. */
  async logOut({ username, accountId }: SessionIdentity): Promise<void> {
    this.saved = undefined;
    await following(`${username} was signed out`, async () => {
      await this.file.remove(username);
      await clearKeys(this.stateFolder, accountId);
      await new SentFolder(this.stateFolder, accountId).clear();
    });
  }

  /** Removes everything of a deleted account from this machine. */
  async forget(saved: SessionIdentity): Promise<void> {
    const { username, accountId } = saved;
    this.saved = undefined;
    await following(`The account ${username} was deleted`, async () => {
      await this.file.remove(username);
      await clearKeys(this.stateFolder, accountId);
      await this.file.servers.remove(username);
      await new EncryptedNames(this.stateFolder, accountId).clear();
      await new OutboxFolder(this.stateFolder, accountId).clear();
      await new SentFolder(this.stateFolder, accountId).clear();
      await new StreamFile(this.stateFolder, accountId).clear();
      await new DraftFolder(this.stateFolder, accountId).clear();
    });
  }

  /** Makes the command use the workspace of an invitation or reset link, if no server is named or saved. */
  async followLink(link: string, username = ''): Promise<void> {
    if (await this.file.serversFor(username)) return;
    const problem = await this.servers.follow(link);
    // A server's own machine may not reach its public address.
    if (problem !== undefined) this.output.note(`${printable(problem)}. Trying ${defaultServer} instead.`);
  }

  /** Asks for a new password if an administrator's link works, sets it, logs in and saves the session. */
  async resetPassword(link: string): Promise<Account> {
    const client = await this.anonymous('');
    await resetLinkOf(client, link);
    return this.passwords.readNew('New password (8 characters or more): ', async (password) => {
      const username = await resetPassword(client, { code: link, newPassword: password });
      const attempt = async (more: Omit<LoginAttempt, keyof DeviceInfo>) =>
        client.attemptLogIn({ ...more, ...device() });
      const first = await attempt({ username, password });
      return this.remember(client, isStep(first) ? await this.answer(first, attempt) : first);
    });
  }

  files(client: ChatClient): FileClient<ReadableContent> {
    return grpcFiles(client);
  }

  /** The user's outbox; `start` sends what it holds. */
  async outbox(client: ChatClient, { accountId }: SavedSession): Promise<Outbox> {
    const storage = new OutboxFolder(this.stateFolder, accountId);
    const copies = new FileCopies(this.stateFolder, accountId);
    // The outbox checks its numbers itself, so its client is not pinned to a generation.
    const unpinned = this.client ?? client;
    this.sent ??= new SentLog(new SentFolder(this.stateFolder, accountId), client.rewinds);
    const { requestTimeout } = this.servers;
    const outbox = await Outbox.open({
      storage,
      history: new OutboxHistory(unpinned, this.sent),
      sender: new ClientSender(unpinned, requestTimeout),
      files: new PersistedFiles(this.files(client), copies, requestTimeout),
      clock: systemClock,
      random: systemRandom,
    });
    this.outboxes.push(outbox);
    await copies.tidy(outbox.entries);
    return outbox;
  }

  /** Logs in and saves the session. Asks for a second factor if the account has one, or has to have one. */
  async logIn(username: string): Promise<Account> {
    const client = await this.anonymous(username);
    const attempt = async (more: Omit<LoginAttempt, keyof DeviceInfo>) =>
      client.attemptLogIn({ ...more, ...device() });
    const first = await this.passwords.readKnown('Password: ', async (password) =>
      attempt({ username, password }),
    );
    return this.remember(client, isStep(first) ? await this.answer(first, attempt) : first);
  }

  /** Completes a login with a code. */
  private async answer(
    { ticket, setup, codes }: LoginStep,
    attempt: (more: Omit<LoginAttempt, keyof DeviceInfo>) => Promise<Login | LoginStep>,
  ): Promise<Login> {
    const { showCodeSetup, showRecoveryCodes } = await import('./second-factor.js');
    if (setup) showCodeSetup(this.output, setup);
    const usual = codes ? 'Code from your authenticator app, or a recovery code: ' : 'Recovery code: ';
    const prompt = setup ? 'Code from the app: ' : usual;
    const login = await this.passwords.readKnown(prompt, async (code) =>
      attempt({ ticket, code, ...(setup && { setup: setup.setup }) }),
    );
    if (isStep(login)) throw new Error('the server asked for an unexpected third sign-in step');
    if (login.recoveryCodes.length > 0) showRecoveryCodes(this.output, login.recoveryCodes);
    return login;
  }

  /** Asks again who is there, before a sensitive change. Returns false if there is nobody to ask. */
  private async prove(): Promise<boolean> {
    if (!this.client || !(await this.passwords.canRead())) return false;
    const calls = SecurityClient.of(this.client);
    const { password, loginOnly, codes } = await calls.startProof('');
    if (loginOnly) return false;
    const code = codes ? 'A code from your authenticator app' : 'A recovery code';
    const prompt = `${password ? 'Your password' : code} (to confirm it's you): `;
    await this.passwords.readKnown(prompt, async (text) =>
      calls.prove(password ? { password: text } : { code: text }),
    );
    return true;
  }

  /**
   * Logs in through a provider of the organisation, and saves the session. `username`: for a new account; '': what the
   * provider suggests.
   */
  async logInWith(provider: string, username: string, show: (code: ShownCode) => void): Promise<Account> {
    const client = await this.anonymous(username);
    const { providers } = await SignInClient.of(client).ways();
    const way = findWay(providers, provider);
    if (!way) {
      const names = providers.map(({ id }) => id);
      const hint =
        names.length === 0
          ? 'This workspace only supports signing in with a password.'
          : `Available providers: ${names.join(', ')}.`;
      const message = `This workspace has no sign-in provider named ${provider}.`;
      throw new CliError(exitStatus.refused, message, { hint, details: { suggestions: names } });
    }
    const request = { provider: way.id, device: device(), username, show };
    try {
      return await this.remember(client, await logInWithSso(client, request));
    } catch (error) {
      if (!(error instanceof NameTaken)) throw error;
      const hint = `To choose a different username: ${this.output.commandLine(`login --with ${way.id} USERNAME`)}`;
      throw new CliError(exitStatus.refused, error.message, { cause: error, reason: 'USERNAME_TAKEN', hint });
    }
  }

  /** Creates an account, logs in and saves the session. `invitation`: where accounts are not open to everybody. */
  async signUp(username: string, password: string, invitation?: string): Promise<Account> {
    const client = await this.anonymous(username);
    const done = { account: false };
    const onCreated = () => void (done.account = true);
    try {
      const login = await client.signUp({ username, password, invitation, ...device() }, { onCreated });
      return await this.remember(client, login);
    } catch (error) {
      const known = asCliError(error);
      if (!done.account || !known) throw error;
      const { status, reason, details } = known;
      const message = `The account ${username} was created, but signing in failed: ${known.message}`;
      const hint = `To sign in: ${this.output.commandLine(`login ${username}`)}`;
      throw new CliError(status, message, {
        cause: error,
        reason,
        hint,
        details: { ...details, created: true },
      });
    }
  }

  /** The environment of a command that acts as the same user on the same servers. */
  childEnvironment({ username }: SavedSession): Environment {
    return { ...this.env, HOLDFAST_AS: username, ...this.servers.environment };
  }

  async close(): Promise<void> {
    this.passwords.close();
    await Promise.all(this.outboxes.map((outbox) => outbox.close()));
    this.servers.close();
    const { ended } = this;
    if (ended) this.write(async () => this.forgetKeys(ended));
    await this.sent?.settled();
    await this.written;
  }

  private addEncryption(client: ChatClient, { accountId }: SavedSession): void {
    const onError = (error: unknown) => {
      const message = printable(errorMessage(error));
      this.output.incomplete(`holdfast: encryption failed on this device: ${message}`, {
        encryption_error: message,
      });
    };
    useEncryption(client, { stateFolder: this.stateFolder, accountId, onError });
  }

  /** Deletes the secrets of a session that a server has ended, unless a newer session has taken its place. */
  private async forgetKeys({ username, accountId, token }: SavedSession): Promise<void> {
    const current = await this.file.find(username);
    if ((current?.token ?? token) === token)
      await clearKeys(this.stateFolder, accountId, { keepTrust: true });
  }

  private async remember(client: ChatClient, { account, saved }: Login): Promise<Account> {
    await this.save(client, saved);
    const own = client.as(saved.token);
    this.addEncryption(own, saved);
    this.client = own;
    this.saved = saved;
    // A node that has just started may not know the others yet.
    await askServers(own);
    const { security } = this.servers;
    const { servers } = client;
    await this.file.servers.save(saved.username, { ...security, servers, askTime: Date.now() });
    return account;
  }

  /** Saves a new session. If that fails, ends it, because nobody could use it. */
  private async save(client: ChatClient, saved: SavedSession): Promise<void> {
    try {
      await this.file.save(saved, this.servers.security);
    } catch (error) {
      await client
        .as(saved.token)
        .logOut()
        .catch(() => undefined);
      throw error;
    }
  }

  /** A client that is not logged in. */
  private async anonymous(username: string): Promise<ChatClient> {
    const { named } = this.servers;
    const known = await this.file.serversFor(username);
    await this.servers.secure(this.servers.relevant(known));
    // A login also replaces a damaged session file.
    const earlier = this.servers.relevant(known) && (await this.file.find(username).catch(() => undefined));
    this.client = this.servers.connect(named ?? known?.servers ?? [defaultServer], {
      rewind: earlier?.rewind,
    });
    return this.client;
  }

  private async notLoggedIn(): Promise<CliError> {
    const { as } = this;
    const names = await this.file.names();
    const refuse = (message: string, suggestions: readonly string[], hint: string) => {
      const help = suggestions.length === 0 ? {} : { hint, details: { suggestions } };
      return new CliError(exitStatus.notLoggedIn, message, help);
    };
    if (as === undefined) {
      const message = `You are not signed in. To sign in: ${programName()} login USERNAME`;
      return refuse(message, names, `Or use --as with a user who is signed in: ${names.join(', ')}.`);
    }
    const near = nearest(as, names);
    const message = `${as} is not signed in on this machine. To sign in: ${programName()} login ${as}`;
    return refuse(message, near, `Did you mean ${near.join(' or ')}?`);
  }

  /** A client that saves rewinds, and by default which servers there are and which one works, for the next command. */
  private connectSaved(saved: SavedSession, known: readonly string[], savesServers = true): ChatClient {
    return this.servers.connect(known, {
      rewind: saved.rewind,
      onRewind: (rewind) => this.write(() => this.file.saveRewind(saved, rewind)),
      onServers: (servers) => {
        if (savesServers) this.write(() => this.file.saveServers(saved, servers));
      },
    });
  }

  private write(action: () => Promise<void>): void {
    this.written = this.written.then(action).catch((error: unknown) => this.output.note(String(error)));
  }
}

/** Updates this machine after a change on the servers. If that fails, the StateError says that the change is done. */
async function following(done: string, action: () => Promise<void>): Promise<void> {
  try {
    await action();
  } catch (cause) {
    const reason = errorMessage(cause);
    throw new StateError(
      `${done}, but the account's files could not be removed from this machine: ${reason}`,
      { cause },
    );
  }
}

/** Makes the client learn all servers from the one that it uses. Ignores failures. */
async function askServers(client: ChatClient): Promise<void> {
  await client.status({ signal: AbortSignal.timeout(askPatience), patience: 0 }).catch(() => undefined);
}

function device(): DeviceInfo {
  return { deviceName: `holdfast on ${hostname()}`.slice(0, 64), client: 'command-line' };
}
