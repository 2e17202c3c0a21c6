// Steps of the tests in which `init` and `join` set up machines under one public name.
import { X509Certificate, createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, onTestFailed } from 'vitest';
import type { Host } from '../../harness/bed/host.js';
import { eventually } from '../../harness/deadline.js';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { named } from '../testkit/browser/texts.js';
import { password } from '../testkit/client/api-client.js';
import type { GuideSite } from '../testkit/hosts/guide-site.js';

export const name = 'chat.example.org';
export const url = `https://${name}`;
export const configPath = '/etc/holdfast/config.json';
export const timeout = 180_000;
export const [initWithDns = '', makeToken = '', join = ''] =
  readFileSync('docs/admin/five-machines.md', 'utf8').match(/^holdfast .*/gm) ?? [];
/** For A records, which the page offers as the alternative. */
export const init = initWithDns.replace(' --serve-dns', '');

/** The hosts have no systemd, so `init` and `join` print the command that starts the node. */
export async function startAsPrinted(site: GuideSite, host: Host, output: string) {
  const [, words = ''] = /holdfast (serve .*)/.exec(output) ?? [];
  const node = await host.launch(['/etc/bin/holdfast', ...words.split(' ')], site.env);
  onTestFailed(() => console.error(host.name, node.log.slice(-1_500)));
  await eventually(`${host.name} serves`, () => node.output.includes('Ctrl-C'), timeout);
  return node;
}

/** The certificates that a host shows for the public name; none unless they are trusted. */
export async function chainAt(site: GuideSite, { address }: Host) {
  const curl = `curl -sf -o /dev/null -w '%{certs}' --cacert ${site.ca} --resolve ${name}:443:${address} ${url}/readyz`;
  const output = await site.shell(site.bed.client, curl).catch(() => '');
  return (output.match(/-+BEGIN CERT.*?END CERTIFICATE-+/gs) ?? []).map((pem) => new X509Certificate(pem));
}

export async function awaitCertificate(site: GuideSite, hosts: readonly Host[], replaced?: string) {
  for (const host of hosts) {
    const isNew = async () => ((await chainAt(site, host))[0]?.serialNumber ?? replaced) !== replaced;
    await eventually(`${host.name} shows a new public certificate`, isNew, timeout, 500);
  }
}

export async function signUp(person: Person, output: string, username: string, role?: 'owner') {
  const { page } = person;
  const [link = ''] = /\S+#\/signup\/\S+/.exec(output) ?? [];
  expect(new URL(link).origin).toBe(url);
  await page.goto(link);
  await page.getByRole('textbox', named('common.username')).fill(username);
  await page.getByRole('textbox', named('common.password')).fill(password);
  await page.getByRole('button', named('welcome.signUp')).click();
  if (role === 'owner') await page.getByRole('button', named('setup.later')).click();
  await person.loggedInAs(username);
}

/** The argument that makes Chromium trust the issuer of the host's certificate. */
export async function trustingArgument(site: GuideSite, host: Host) {
  let issuer: X509Certificate | undefined;
  const isShown = async () => (issuer = (await chainAt(site, host))[1]) !== undefined;
  await eventually(`${host.name} is ready, and shows its certificate`, isShown, timeout, 500);
  const issuerKey = issuer?.publicKey.export({ type: 'spki', format: 'der' }) ?? '';
  const pin = createHash('sha256').update(issuerKey).digest('base64');
  return `--ignore-certificate-errors-spki-list=${pin}`;
}

/** Chromium on the bed's client. */
export async function trustingBrowser(site: GuideSite, host: Host) {
  return TestBrowser.onHost(site.bed.client, [await trustingArgument(site, host)]);
}

export async function addSettings(host: Host, settings: object) {
  const keys = JSON.stringify(settings).replace(/}$/, ',');
  await host.writeFile(configPath, readFileSync(host.path(configPath), 'utf8').replace('{', keys));
}
