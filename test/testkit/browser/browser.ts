import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Browser, BrowserContext, BrowserContextOptions, Locator, Page } from 'playwright-core';
import type { Host } from '../../../harness/bed/host.js';
import { launchChromium } from '../../../harness/chromium.js';
import type { Layout } from '../../../src/model/layout.js';
import { password } from '../client/api-client.js';
import { lifetime } from '../lifetime.js';
import { CallInterceptor, type Interception } from './call-interceptor.js';
import { PageCalls } from './page-calls.js';
import { createLogin, storeLogin } from './stored-login.js';
import { named, pattern, regex, t } from './texts.js';
import { afterAll, beforeAll, expect, onTestFinished } from 'vitest';

/** Milliseconds after which something that should be on the page is missed: generous, against hanging. */
const patience = Number(process.env.HOLDFAST_TEST_PATIENCE ?? 50_000);

/** What a browser says of a call about a conversation that the person can no longer use. */
export const refusedCall = / 40[034] .*\/holdfast\.v1\./;

export const desktop = { width: 1_280, height: 800 };
export const phone = { width: 390, height: 844 };

/** Where `npm test` has unpacked the browser. */
const unpacked = fileURLToPath(new URL('../../../.setup/chromium/bin', import.meta.url));

/** Of this process. It ends with it: to start a browser for each file takes a second of processor time. */
let common: Promise<Browser> | undefined;

async function commonBrowser(): Promise<Browser> {
  const running = await common;
  // It may have crashed.
  if (running?.isConnected()) return running;
  common = launchChromium({ unpacked });
  return common;
}

/** Chromium. Files that need nothing special share one. */
export class TestBrowser {
  private running: Browser | undefined;

  private constructor(
    private readonly motion: boolean,
    private readonly intercepts = false,
  ) {}

  /** To be called outside of tests. */
  static use({ motion = false, intercepts = false, ...needs }: BrowserNeeds = {}): TestBrowser {
    const browser = new TestBrowser(motion, intercepts);
    const isCommon = Object.keys(needs).length === 0;
    beforeAll(async () => {
      browser.running = await (isCommon ? commonBrowser() : launchChromium({ unpacked, ...needs }));
    });
    afterAll(async () => {
      if (!isCommon) await browser.running?.close();
    });
    return browser;
  }

  /** A browser on a host of a test bed. It ends with its test. */
  static async onHost(host: Host, args: readonly string[] = []): Promise<TestBrowser> {
    const ends = lifetime();
    const browser = new TestBrowser(false);
    browser.running = await launchChromium({ unpacked, host, args });
    ends(async () => browser.running?.close());
    return browser;
  }

  /** Opens a browser of somebody's own, with nothing kept. It closes with its test. */
  async person(options: PersonOptions = {}): Promise<Person> {
    if (!this.running) throw new Error('the browser was not started');
    const { hosts = [], keepsPage = false, keepsCopy = keepsPage, layout, ...more } = options;
    const context = await this.running.newContext({
      viewport: desktop,
      locale: 'en-GB',
      timezoneId: 'UTC',
      reducedMotion: this.motion ? 'no-preference' : 'reduce',
      ...more,
    });
    context.setDefaultTimeout(patience);
    if (!keepsPage) await context.addInitScript('delete Navigator.prototype.serviceWorker');
    if (!keepsCopy) await context.addInitScript(withoutCopy);
    // The browser's maker has the real one.
    await context.addInitScript(pushService);
    const interceptor = this.intercepts ? await CallInterceptor.install(context) : undefined;
    const person = new Person(context, await context.newPage(), ['127.0.0.1', ...hosts], interceptor, layout);
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') await person.keepPicture(task.name);
      await context.close();
      expect(person.complaints).toEqual([]);
    });
    return person;
  }
}

/** Runs in the page, also in those without storage. */
const withoutCopy = `try { localStorage.setItem('holdfast/offline-copy-off', ''); } catch {}`;

/** Runs in the page: `window.pushDevice` is where this browser receives notifications; without it, nowhere. */
const pushService = `{
  const bytes = (text) => Uint8Array.from(atob(text), (one) => one.charCodeAt(0)).buffer;
  const { prototype } = window.PushManager ?? class {};
  prototype.getSubscription = async () => null;
  prototype.subscribe = async function (options) {
    const device = window.pushDevice;
    if (!device) throw new DOMException('there is no push service', 'AbortError');
    const getKey = (name) => bytes(device[name]);
    const subscription = { endpoint: device.endpoint, options, getKey, unsubscribe: async () => true };
    this.constructor.prototype.getSubscription = async () => subscription;
    return subscription;
  };
}`;

export type BrowserNeeds = {
  /** With what needs a desktop, such as notifications. */
  readonly whole?: boolean;
  /** Its users see animations. They take a fifth of the browser's processor time, so only some tests have them. */
  readonly motion?: boolean;
  /** Allows `Person.intercept`. All frames of WebSockets then pass through the test's process. */
  readonly intercepts?: boolean;
  /** Of its command line. */
  readonly args?: readonly string[];
};

export type PersonOptions = BrowserContextOptions & {
  /** That the page may call, beside 127.0.0.1. */
  readonly hosts?: readonly string[];
  /**
   * Whether the browser has service workers. They keep all files of the page, which takes as long as to load it, so only
   * some tests have them. Default: false.
   */
  readonly keepsPage?: boolean;
  /** Whether the offline copy is on, whose requests come at random times. Default: as `keepsPage`. */
  readonly keepsCopy?: boolean;
  /** What `signUp` chooses for the account. Default: none, so that the workspace's applies. */
  readonly layout?: Layout;
};

/** Somebody at a browser. A test fails when their page complains, or asks anyone but the nodes for anything. */
export class Person {
  /** What was wrong. */
  readonly complaints: string[] = [];
  /** Whether nodes are dead or refuse, so that the browser may say that calls failed. */
  nodesFail = false;
  /** What else the browser may say from now on, followed by the address in brackets. */
  foreseen: RegExp | undefined;
  readonly calls: PageCalls;

  constructor(
    readonly context: BrowserContext,
    public page: Page,
    private readonly hosts: readonly string[],
    private readonly interceptor: CallInterceptor | undefined,
    private readonly layout?: Layout,
  ) {
    context.on('request', (request) => this.checkHost(request.url()));
    this.calls = new PageCalls(context, {
      onSocket: (url) => this.checkHost(url),
      // In the words that the browser has for a refused HTTP request.
      onRefusal: (status, reason, url) =>
        this.hear(
          'error',
          `Failed to load resource: the server responded with a status of ${status} (${reason})`,
          url,
        ),
    });
    // Violations of the page's policy are told here too.
    context.on('console', (message) => this.hear(message.type(), message.text(), message.location().url));
    context.on('weberror', (error) => this.complaints.push(error.error().stack ?? String(error.error())));
  }

  /**
   * Creates an account, and opens the page for the first time, already logged in. This takes three quarters of the processor
   * time of `signUpOnPage`.
   */
  async signUp(server: string, username: string): Promise<void> {
    const { page, layout } = this;
    if (page.url() !== 'about:blank')
      throw new Error('this browser knows the page already: use signUpOnPage');
    await page.addInitScript(storeLogin(await createLogin(server, username, layout)));
    await page.goto(server);
    if (layout) await page.locator(`html[data-layout=${layout}]`).waitFor();
    await this.loggedInAs(username);
  }

  /** Creates an account as people do. The conversations are shown afterwards. */
  async signUpOnPage(server: string, username: string): Promise<void> {
    const { page } = this;
    await page.goto(server);
    await page.getByRole('button', named('welcome.makeAccount')).click();
    await page.getByRole('textbox', named('common.username')).fill(username);
    await page.getByRole('textbox', named('common.password')).fill(password);
    await page.getByRole('button', named('welcome.signUp')).click();
    await this.loggedInAs(username);
  }

  async logIn(server: string, username: string): Promise<void> {
    const { page } = this;
    await page.goto(server);
    await page.getByRole('textbox', named('common.username')).fill(username);
    await page.getByRole('textbox', named('common.password')).fill(password);
    await page.getByRole('button', named('common.logIn')).click();
    await this.loggedInAs(username);
  }

  /** The button that opens the account menu. If it shows two initials, its name ends with them: "Account ann, AB". */
  accountButton(username: string): Locator {
    const label = t('list.account', { username: username.trim() });
    return this.page.getByRole('button', { name: regex`^${label}(?:, \S+)?$` });
  }

  async loggedInAs(username: string): Promise<void> {
    await this.accountButton(username).waitFor();
  }

  /** Finds somebody by name, and opens the conversation. */
  async talkTo(username: string): Promise<void> {
    const { page } = this;
    await page.getByRole('searchbox', named('list.findAll')).fill(username);
    await page
      .getByRole('navigation', named('finding.peopleAndGroups'))
      // At the start of a word: "channel" contains "ann".
      .getByRole('link', { name: regex`\b${username}` })
      .click();
    await this.field(username).waitFor();
  }

  /** Where a message to somebody is written. */
  field(username: string): Locator {
    return this.page.getByRole('textbox', {
      name: pattern('conversation.messageTo', { name: regex`${username}.*` }),
    });
  }

  /** The field of the message that is being edited. */
  get editor(): Locator {
    return this.page.getByRole('textbox', named('messages.editMessage'));
  }

  /** In the conversation that is open. */
  async say(username: string, text: string): Promise<void> {
    const field = this.field(username);
    await field.fill(text);
    // On a phone Enter begins a line.
    if ((await field.getAttribute('enterkeyhint')) === 'send') await field.press('Enter');
    else await this.page.getByRole('button', named('conversation.send')).click();
    await this.field(username).waitFor();
  }

  /** The messages that are shown of a conversation, sent or not. */
  messages(username: string): Locator {
    return this.page
      .getByRole('list', { name: pattern('conversation.messagesWith', { name: regex`${username}.*` }) })
      .locator('[data-row=message]');
  }

  /** Those of them that no server has yet. */
  unsent(username: string): Locator {
    return this.messages(username).and(this.page.locator('[data-pending]'));
  }

  /** Goes on in a new one. */
  async closeTab(): Promise<void> {
    const next = await this.context.newPage();
    await this.page.close();
    this.page = next;
  }

  /** As `CallInterceptor.add`. */
  async intercept(method: string, interception: Interception): Promise<() => void> {
    if (!this.interceptor) throw new Error('this needs TestBrowser.use({ intercepts: true })');
    return this.interceptor.add(method, interception);
  }

  /** Holds the calls of a method until the returned function is called. */
  async hold(method: string, interception: Omit<Interception, 'until'> = {}): Promise<() => void> {
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    await this.intercept(method, { ...interception, until: async () => released });
    return release;
  }

  private checkHost(url: string): void {
    const { protocol, hostname } = new URL(url);
    if (!['data:', 'blob:'].includes(protocol) && !this.hosts.includes(hostname))
      this.complaints.push(`a request to ${url}`);
  }

  private hear(type: string, text: string, url: string): void {
    if (type !== 'error' && type !== 'warning') return;
    const failedCall = text.startsWith('Failed to load resource: ') && url.includes('/holdfast.v1.');
    if (this.nodesFail && (failedCall || /net::ERR_|^WebSocket connection to /.test(text))) return;
    // Like an aborted request, of which the browser says nothing.
    if (text.endsWith('WebSocket is closed before the connection is established.')) return;
    // A browser says so of every page over plain HTTP.
    if (text.startsWith('The Cross-Origin-Opener-Policy header has been ignored')) return;
    // What the client asks a node before a login, only to see whether it answers.
    if (failedCall && text.includes(' 401 ') && url.endsWith('/ListSessions')) return;
    // The page asks once whether the service makes previews of links.
    if (failedCall && text.includes(' 400 ') && url.endsWith('/GetLinkPreview')) return;
    const complaint = `${type}: ${text} (${url})`;
    if (!this.foreseen?.test(complaint)) this.complaints.push(complaint);
  }

  /** Into test-results/. */
  async keepPicture(name: string): Promise<void> {
    await mkdir('test-results', { recursive: true });
    const file = `${name.replaceAll(/\W+/g, '-')}-${Date.now()}.png`;
    await this.page.screenshot({ path: join('test-results', file) }).catch(() => undefined);
  }
}
