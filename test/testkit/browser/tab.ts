import { eventually } from '../../../harness/deadline.js';
import { password } from '../client/api-client.js';
import { t } from './texts.js';

/** The one tab of a browser with a new profile. */
export interface Tab {
  /** Resolves once the navigation has an answer. Throws if the browser shows an error instead. */
  open(url: string): Promise<void>;
  /** For an expression whose value is a string, a number or a boolean. */
  evaluate(expression: string): Promise<unknown>;
  /** Ends the browser. */
  close(): Promise<void>;
}

const patience = 60_000;
const quoted = JSON.stringify;
const element = (selector: string) => `document.querySelector(${quoted(selector)})`;
const withText = (selector: string, text: string) =>
  `[...document.querySelectorAll(${quoted(selector)})].find((one) => one.textContent.includes(${quoted(text)}))`;

export async function until(tab: Tab, expression: string): Promise<void> {
  const holds = async () => (await tab.evaluate(`Boolean(${expression})`)) === true;
  await eventually(expression, holds, patience, 100).catch(async (cause: unknown) => {
    const shown = String(await tab.evaluate('document.body.innerText'));
    throw new Error(`${String(cause)}. The page shows: ${shown}`, { cause });
  });
}

export async function fill(tab: Tab, selector: string, text: string): Promise<void> {
  const field = element(selector);
  await until(
    tab,
    `${field} && (${field}.focus(), document.execCommand('insertText', false, ${quoted(text)}))`,
  );
}

async function click(tab: Tab, target: string): Promise<void> {
  await until(tab, `${target} && (${target}.click(), true)`);
}

/** Waits for an element that matches the selector and contains the text. */
export async function waitFor(tab: Tab, selector: string, text = ''): Promise<void> {
  await until(tab, withText(selector, text));
}

/** Clicks the enabled button or the label that has exactly this text. */
export async function press(tab: Tab, text: string): Promise<void> {
  const controls = "[...document.querySelectorAll('button:not(:disabled, [aria-disabled=true]), label')]";
  await click(tab, `${controls}.findLast((one) => one.textContent.trim() === ${quoted(text)})`);
}

/** On the open page. Resolves once the page lists the channel, which it can only have from a node. */
export async function logIn(tab: Tab, username: string, channel: string): Promise<void> {
  await fill(tab, 'input[autocomplete^=username]', username);
  await fill(tab, 'input[type=password]', password);
  await click(tab, withText('button[type=submit]', t('common.logIn')));
  await until(tab, withText('nav a', channel));
}

export async function openChannel(tab: Tab, channel: string): Promise<void> {
  await click(tab, withText('nav a', channel));
}

/** In the open conversation. Doesn't wait for a node. */
export async function submit(tab: Tab, text: string): Promise<void> {
  await fill(tab, 'textarea[data-writing]', text);
  await click(tab, element('[data-send]:not(:disabled, [aria-disabled=true])'));
}

/** In the open conversation. Resolves once a node has stored the message. */
export async function send(tab: Tab, text: string): Promise<void> {
  await submit(tab, text);
  await until(tab, withText('[data-row=message]:not([data-pending])', text));
}
