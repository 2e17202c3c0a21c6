// Debian's WebKitGTK, driven by WebDriver. Playwright works only with its own build of WebKit.
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../../harness/deadline.js';
import { freePorts } from '../../../harness/free-port.js';
import { Program } from '../../../harness/program.js';
import { lifetime } from '../lifetime.js';
import { temporaryFolder } from '../temporary-folder.js';
import type { Tab } from './tab.js';

export interface WebKitTab extends Tab {
  reload(): Promise<void>;
  /** Chooses a file in the file input that matches the selector. */
  chooseFile(selector: string, path: string): Promise<void>;
}

/** Milliseconds for one WebDriver command. */
const timeout = 90_000;

/** Starts WebKit on a display of its own. Both end with the test. */
export async function startWebKit(): Promise<WebKitTab> {
  const [port = 0] = await freePorts(1);
  const driver = new Program({
    name: 'WebKitWebDriver',
    command: ['WebKitWebDriver', `--port=${port}`],
    env: {
      PATH: process.env.PATH,
      HOME: await temporaryFolder(),
      DISPLAY: await startDisplay(),
      LANG: 'en_US.UTF-8',
      // GTK would otherwise start a message bus that outlives the test.
      DBUS_SESSION_BUS_ADDRESS: 'disabled:',
      NO_AT_BRIDGE: '1',
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    },
  });
  lifetime()(() => driver.end());
  await driver.launch();
  const address = `http://127.0.0.1:${port}`;
  await eventually('WebKitWebDriver listens', async () => {
    if (driver.pid === 0) throw new Error(`WebKitWebDriver has ended: ${driver.log}`);
    return fetch(`${address}/status`, { signal: AbortSignal.timeout(timeout) }).then(
      ({ ok }) => ok,
      () => false,
    );
  });

  const post = async (path: string, body: object): Promise<unknown> => {
    try {
      const signal = AbortSignal.timeout(timeout);
      const response = await fetch(address + path, { method: 'POST', body: JSON.stringify(body), signal });
      if (!response.ok) throw new Error(await response.text());
      return ((await response.json()) as { value: unknown }).value;
    } catch (cause) {
      throw new Error(`${path}: ${String(cause)}\n${driver.log.slice(-4_000)}`, { cause });
    }
  };
  const alwaysMatch = { 'webkitgtk:browserOptions': { binary: findBrowser(), args: ['--automation'] } };
  const { sessionId } = (await post('/session', { capabilities: { alwaysMatch } })) as { sessionId: string };
  const command = async (name: string, body: object = {}) => post(`/session/${sessionId}/${name}`, body);
  await command('window/rect', { width: 1_280, height: 800 });
  return {
    async open(url) {
      await command('url', { url });
    },
    async reload() {
      await command('refresh');
    },
    async chooseFile(selector, path) {
      const input = await command('element', { using: 'css selector', value: selector });
      const [id = ''] = Object.values(input as Record<string, string>);
      await command(`element/${id}/value`, { text: path });
    },
    evaluate: async (expression) => command('execute/sync', { script: `return (${expression});`, args: [] }),
    close: async () => driver.end(),
  };
}

/** Returns the value for DISPLAY. Xvfb chooses a free number, and prints it when it's ready. */
async function startDisplay(): Promise<string> {
  const xvfb = new Program({
    name: 'Xvfb',
    command: ['Xvfb', '-displayfd', '1', '-nolisten', 'tcp', '-noreset', '-screen', '0', '1440x900x24'],
    env: { PATH: process.env.PATH },
  });
  // SIGKILL would leave its socket file behind.
  lifetime()(() => xvfb.stop());
  await xvfb.launch();
  const [, number = ''] = await xvfb.printed(/^(\d+)\n/m);
  return `:${number}`;
}

/** The browser that `npm test` has unpacked, or else the installed one. */
function findBrowser(): string {
  const installed = readdirSync('/usr/lib').map((name) => join('/usr/lib', name, 'webkit2gtk-4.1'));
  const folders = [...(process.env.PATH ?? '').split(':'), ...installed];
  const found = folders.map((folder) => join(folder, 'MiniBrowser')).find((path) => existsSync(path));
  if (found === undefined) throw new Error("WebKit's MiniBrowser is missing. Install webkit2gtk-driver.");
  return found;
}
