import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { generateIdentity, identityToRecipient } from 'age-encryption';
import { expect, it } from 'vitest';
import type { Host } from '../../harness/bed/host.js';
import { copied } from '../testkit/browser/runbook.js';
import { named, pattern } from '../testkit/browser/texts.js';
import { password } from '../testkit/client/api-client.js';
import { startPebble } from '../testkit/external/pebble.js';
import { GuideSite } from '../testkit/hosts/guide-site.js';
import { describeOnBed } from '../testkit/hosts/test-bed.js';
import { temporaryFolder } from '../testkit/temporary-folder.js';
import {
  addSettings,
  awaitCertificate,
  configPath,
  init,
  join,
  makeToken,
  name,
  signUp,
  startAsPrinted,
  timeout,
  trustingBrowser,
  url,
} from './public-site.js';
import { eagerPacking } from './survival.js';

type Team = Awaited<ReturnType<typeof workingTeam>>;

const machine = { realClock: true };
const patiently = { interval: 1_000, timeout };
const runbook = 'Runbook: the generator is in room 4';
const lostText = 'written just before the fire';
const serve = `holdfast serve ${configPath}`;

/** The first command in a page of docs/admin that contains these words. */
function fromGuide(page: string, words: string) {
  const commands = readFileSync(`docs/admin/${page}.md`, 'utf8').match(/^ *holdfast [^#\n]*/gm) ?? [];
  const command = commands.find((line) => line.includes(words));
  if (command === undefined) throw new Error(`${page}.md has no command with "${words}"`);
  return command.trim();
}

async function joinWith(site: GuideSite, host: Host, command: string, token: string) {
  const own = command.replace(/\w+\.example/, host.domainName).replace('TOKEN', token.trim());
  return startAsPrinted(site, host, await site.shell(host, own));
}

/** Five machines 20 ms apart. #ops has a pinned runbook, packs, a file and a webhook; Ann's page has never opened it. */
async function workingTeam(settings: object = {}) {
  const site = await GuideSite.start(5, machine);
  const { bed, hosts } = site;
  const alpha = site.host(0);
  await bed.addName(name, hosts);
  await bed.delayBetween(
    hosts.map((host) => [host]),
    10,
  );
  const ownNames = Object.fromEntries(hosts.map(({ domainName, address }) => [domainName, [address]]));
  const pebble = await startPebble({ host: bed.client, names: { [name]: [alpha.address], ...ownNames } });
  site.env = pebble.env;
  site.ca = pebble.rootFile;
  const founded = await site.shell(alpha, init);
  await addSettings(alpha, { ...eagerPacking, ...settings });
  const first = await startAsPrinted(site, alpha, founded);
  const token = await site.shell(alpha, makeToken);
  const others = await Promise.all(hosts.slice(1).map(async (host) => joinWith(site, host, join, token)));
  await awaitCertificate(site, hosts);
  // A page may call only the nodes that its policy names.
  const namesAll = (page: string) => hosts.every(({ domainName }) => page.includes(`https://${domainName}`));
  for (const { domainName } of hosts)
    await expect.poll(async () => site.get(`https://${domainName}/`), patiently).toSatisfy(namesAll);

  const browser = await trustingBrowser(site, alpha);
  const ann = await browser.person({ hosts: [name, ...Object.keys(ownNames)], keepsPage: true });
  ann.nodesFail = true;
  await signUp(ann, founded, 'ann', 'owner');
  const desk = async (commands: string) => site.shell(bed.client, commands);
  await bed.client.writeFile('plan.bin', randomBytes(1_500_000));
  await desk(`
    echo '${password}' | holdfast --server ${url} login ann
    holdfast channel create '#ops'; holdfast channel create '#talk'`);
  const send = async (words: string) =>
    (JSON.parse(await desk(`holdfast --json send '#ops' ${words}`)) as { seq: number }).seq;
  await desk(`holdfast pin '#ops' ${await send(`'${runbook}'`)}`);
  const fileSeq = await send('--file plan.bin');
  const webhook = (await desk("holdfast bot create '#ops' alerts")).trim();
  const alert = async (text: string) =>
    desk(`curl -sk -m 20 -o /dev/null -w '%{http_code}' -d '{"text":"${text}"}' ${webhook}`);
  for (let i = 0; i < 18; i += 1) expect(await alert(`alert ${i}`)).toBe('200');
  await expect.poll(async () => site.shell(alpha, 'holdfast status'), patiently).toContain('are packed into');
  await ann.page.getByRole('link', { name: /talk/ }).click();
  await copied(ann.page, [runbook]);
  const history = await desk("holdfast --json read '#ops' --limit 100");
  return { site, ann, desk, alert, fileSeq, history, nodes: [first, ...others] };
}

async function say({ ann }: Team, text: string) {
  const field = ann.page.getByRole('textbox', {
    name: pattern('conversation.messageTo', { name: /.*talk.*/ }),
  });
  await field.fill(text);
  await field.press('Enter');
}

async function stored({ ann }: Team, text: string) {
  await ann.page.locator('[data-row=message]:not([data-pending])', { hasText: text }).waitFor({ timeout });
}

async function workThroughOutage(team: Team) {
  const { page } = team.ann;
  await page.getByRole('link', { name: /ops/ }).click();
  await page.getByText(runbook).first().waitFor();
  await page.getByRole('link', { name: /talk/ }).click();
  await say(team, 'written during the outage');
}

/** Neither the page nor the command line logs in again, and the new cluster survives the loss of its first node. */
async function expectRebuilt(team: Team, first: Host, others: readonly Host[]) {
  const { site, ann, desk, alert, fileSeq, history } = team;
  await stored(team, 'written during the outage');
  expect(await desk("holdfast read '#talk'")).not.toContain(lostText);
  await ann.page.getByRole('button', named('lost.review')).click();
  await ann.page.getByRole('dialog').getByRole('button', named('lost.sendAgain')).click();
  await stored(team, lostText);

  await expect
    .poll(async () => site.shell(first, 'holdfast status'), patiently)
    .toSatisfy(
      (status: string) =>
        status.includes('can survive 2 node failures') && !/Under-replicated|still c/.test(status),
    );
  await awaitCertificate(site, others);
  await first.destroy();
  await site.bed.addName(name, others);
  await say(team, 'written on the new machines');
  await stored(team, 'written on the new machines');
  expect((await desk("holdfast read '#talk'")).match(/written .*/g)).toEqual([
    'written during the outage',
    lostText,
    'written on the new machines',
  ]);
  expect(await desk("holdfast --json read '#ops' --limit 100")).toBe(history);
  await desk(`holdfast download '#ops' ${fileSeq} --to - | cmp - plan.bin`);
  expect(await alert('all clear')).toBe('200');
  await ann.page.getByRole('link', { name: /ops/ }).click();
  await ann.page.getByText('all clear').first().waitFor();
}

describeOnBed("the guide's drills", () => {
  it('three of five are destroyed, and rebuilt from a survivor', async () => {
    const team = await workingTeam();
    const { site, nodes } = team;
    const [alpha, beta, lost] = [site.host(0), site.host(1), site.hosts.slice(2)];
    const recover = `${fromGuide('recovery', 'recover ')} --yes`;
    await expect(site.shell(alpha, recover)).rejects.toThrow(/majority/);

    // The survivors miss the last acknowledged message.
    for (const host of lost) for (const survivor of [alpha, beta]) await site.bed.cut(host, survivor);
    await say(team, lostText);
    await stored(team, lostText);
    await Promise.all(lost.map(async (host) => host.destroy()));
    await workThroughOutage(team);

    await site.bed.addName(name, [alpha, beta]);
    await nodes[0]?.end();
    // The command must not wait until TCP gives up the silent machines, after 127 s.
    expect(await site.shell(alpha, `timeout 120 ${recover} 2>&1`)).toMatch(/beta.*last write/s);
    await startAsPrinted(site, alpha, serve);
    const token = await site.shell(alpha, fromGuide('recovery', 'node token'));
    await nodes[1]?.end();
    const added: Host[] = [];
    for (const one of ['zeta', 'eta', 'theta']) added.push(await site.addMachine(one, machine));
    await Promise.all([
      joinWith(site, beta, fromGuide('recovery', '--after-recovery'), token),
      ...added.map(async (host) => joinWith(site, host, fromGuide('recovery', 'zeta.example'), token)),
    ]);
    await expectRebuilt(team, alpha, [beta, ...added]);
  }, 900_000);

  it('all five are destroyed, and rebuilt from an encrypted backup', async () => {
    // All hosts see this folder, like a mount of another machine's storage.
    const folder = await temporaryFolder();
    const key = await generateIdentity();
    const settings = { backup: { folder, recipients: [await identityToRecipient(key)] } };
    const team = await workingTeam(settings);
    const { site } = team;
    await site.shell(site.host(2), fromGuide('backup', '--now'));
    await say(team, lostText);
    await stored(team, lostText);
    await Promise.all(site.hosts.map(async (host) => host.destroy()));
    await workThroughOutage(team);

    const alpha = await site.addMachine('alpha', machine);
    await site.shell(alpha, fromGuide('backup', '--await-restore'));
    await site.bed.addName(name, [alpha]);
    await addSettings(alpha, settings);
    await alpha.launch(['/etc/bin/holdfast', 'serve', configPath], site.env);
    await expect.poll(async () => team.alert('too early'), patiently).toBe('503');

    const restore = fromGuide('backup', 'restore /backups').replace('/backups', folder);
    await alpha.writeFile('key.txt', await generateIdentity());
    await expect(site.shell(alpha, restore)).rejects.toThrow('wrong key');
    expect(await team.alert('too early')).toBe('503');
    await alpha.writeFile('key.txt', key);
    await site.shell(alpha, fromGuide('backup', '--deep').replace('/backups', folder));
    await site.shell(alpha, restore);
    const token = await site.shell(alpha, fromGuide('backup', 'node token'));
    const added: Host[] = [];
    for (const host of site.hosts.slice(1)) added.push(await site.addMachine(host.name, machine));
    await Promise.all(added.map(async (host) => joinWith(site, host, fromGuide('backup', 'join '), token)));
    await expectRebuilt(team, alpha, added);
  }, 900_000);
});
