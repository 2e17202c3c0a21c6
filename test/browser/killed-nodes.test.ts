import { expect, it } from 'vitest';
import { eventually } from '../../harness/deadline.js';
import type { ChatClient } from '../../src/client/chat-client.js';
import type { Message } from '../../src/client/types.js';
import { fetchedParts } from '../testkit/browser/background-parts.js';
import { TestBrowser, type Person } from '../testkit/browser/browser.js';
import { named, regex, t } from '../testkit/browser/texts.js';
import { TerminalPerson } from '../testkit/cli/terminal-person.js';
import { connect, login } from '../testkit/client/api-client.js';
import { clientOf, password } from '../testkit/client/chat-user.js';
import { untilAvailable } from '../testkit/client/until-available.js';
import { TestCluster } from '../testkit/cluster/test-cluster.js';
import { shared } from '../testkit/lifetime.js';

const browser = TestBrowser.use();
const lively = TestBrowser.use({ motion: true });
const five = shared(async () => {
  const cluster = await TestCluster.start(5);
  await cluster.pagesKnowAll();
  return cluster;
});
/** Milliseconds: generous, against hanging on a busy machine. */
const limit = 300_000;
/** For what comes only after many messages, each of which is a step of its own. */
const ofMany = { timeout: limit };
/** Messages that each of the two writes at least before, and after, their nodes are killed. */
const many = 10;
/** Messages that each of the three writes at least before, and after, two of their nodes are killed. */
const some = 6;
/** Messages that anybody writes at most before nodes are killed, however long that takes: pages hold only some hundred. */
const most = 50;
const names = ['ann', 'ben', 'cleo'];
const group = 'Night shift';

it(
  'carries a conversation on when the nodes behind both pages are killed amid it',
  async () => {
    const cluster = five();
    const [eva, finn] = [await lively.person(), await lively.person()];
    // On a busy machine the nodes may elect another leader at any time, and refuse meanwhile.
    for (const person of [eva, finn]) person.nodesFail = true;
    await eva.signUp(cluster.node(0).webAddress, 'eva');
    await finn.signUp(cluster.node(1).webAddress, 'finn');
    await eva.talkTo('finn');
    await eva.say('finn', 'Are you there?');
    await finn.page.getByRole('link', { name: regex`^eva.*1 ${t('list.unread')}` }).click();
    await finn.say('eva', 'I am, whatever fails.');
    await eva.messages('finn').filter({ hasText: 'whatever fails' }).waitFor();
    for (const { page } of [eva, finn]) await page.evaluate('window.sameDocument = true');

    // It fetches them by itself, a second or more after it has opened.
    await fetchedParts(eva.page);

    // Both write without a pause; amid it their nodes are killed.
    const writers = [new Writer(eva, 'eva', 'finn'), new Writer(finn, 'finn', 'eva')];
    const writing = Promise.all(writers.map((writer) => writer.write()));
    for (const { person, name, other } of writers) {
      await person.messages(other).getByText(`${other} ${many}`, { exact: true }).waitFor(ofMany);
      await person.messages(other).getByText(`${name} ${many}`, { exact: true }).waitFor(ofMany);
    }
    await Promise.all([cluster.node(0).kill(), cluster.node(1).kill()]);
    for (const writer of writers) writer.left = many;
    const written = await writing;

    for (const { person, other } of writers) {
      await eventually(`all is there for ${other}'s partner, and sent`, async () => {
        const all = await saidTo(person, other);
        return all.length === written.flat().length && (await person.unsent(other).count()) === 0;
      });
    }
    const shown = await saidTo(eva, 'finn');
    expect(await saidTo(finn, 'eva')).toEqual(shown);
    for (const [i, { name }] of writers.entries()) {
      expect(shown.filter((text) => text.startsWith(name))).toEqual(written[i]);
    }
    const client = connect(cluster.node(2).address);
    const target = { case: 'username' as const, value: 'finn' };
    const stored = await untilAvailable(async () =>
      client.messages.listMessages({ target, pageSize: 200 }, await login(client, 'eva')),
    );
    const texts = stored.messages.map(({ text }) => text).reverse();
    expect(texts.slice(2)).toEqual(shown);
    for (const { page } of [eva, finn]) expect(await page.evaluate('window.sameDocument')).toBe(true);

    await eventually('the page uses the WebSocket of another node', async () => {
      await eva.say('finn', 'Still here.');
      await eventually('it is sent', async () => (await eva.unsent('finn').count()) === 0);
      return eva.calls.socketOf('SendMessage') !== undefined;
    });

    // What the page had not shown yet does not come from its node any more.
    await eva.page.getByRole('button', named('list.account', { username: 'eva' })).click();
    await eva.page.getByRole('menuitem', named('menus.cluster')).click();
    await eva.page
      .getByText(t('cluster.down', { names: t('cluster.and', { names: 'node1', last: 'node2' }), count: 2 }))
      .first()
      .waitFor();
    await eva.page.keyboard.press('Control+/');
    await eva.page.getByRole('dialog').waitFor();
  },
  limit,
);

it(
  'carries a group of three on when two of their three nodes are killed amid it, and a talk reads the same everywhere',
  async () => {
    const cluster = five();
    await cluster.revive();
    await cluster.pagesKnowAll();
    const people = await Promise.all(names.map(() => browser.person()));
    for (const [i, person] of people.entries()) {
      // On a busy machine the nodes may elect another leader at any time, and refuse meanwhile.
      person.nodesFail = true;
      await person.signUp(cluster.node(i).webAddress, names[i] ?? '');
    }
    const [ann] = people;
    if (!ann) throw new Error('there is nobody');
    await ann.page.goto(`${cluster.node(0).webAddress}/#/new/ben`);
    await ann.page.getByRole('textbox', named('groups.title')).fill(group);
    // The empty list of conversations suggests her, too.
    await ann.page.getByRole('region', named('common.newGroup')).getByText('cleo', { exact: true }).click();
    await ann.page.getByRole('button', named('common.create')).click();
    for (const { page } of people) {
      await page
        .getByRole('navigation', named('list.conversations'))
        .getByRole('link', { name: group })
        .click();
    }

    // Beside it, Ann talks with Dan, who has a terminal.
    const addresses = cluster.nodes.map(({ address }) => address);
    const dan = await TerminalPerson.join(addresses, 'dan');
    const asAnn = await logIn(addresses, 'ann');
    const { conversationId, seq } = await dan.say('ann', 'Shall we meet at siix?');
    const screen = dan.chat({ columns: 60, rows: 40 });
    // With the mark of the chosen row, because "channels" is there before the list is.
    await screen.answer(['▌ann', '\r'], ['to ann', '']);
    const first = { conversationId, seq };
    await dan.client.changes.edit({ ...first, text: 'Shall we meet at six?', clientEditId: 'e1' });
    await asAnn.changes.react({ ...first, emoji: '👍', remove: false });
    const answer = { target: { conversationId }, text: 'By the mill', clientMessageId: 'a1', replyTo: seq };
    const second = { conversationId, seq: (await asAnn.sendMessage(answer)).seq };

    for (const { page } of people) await fetchedParts(page);
    let left = Infinity;
    const write = async (person: Person, i: number) => {
      const written = [];
      // Each calls the next one.
      for (let at = 0; written.length < some || left > 0; at += 1) {
        if (at === most) await eventually('the nodes are killed', () => left !== Infinity, limit);
        const text = `${names[i]} ${at} @${names[(i + 1) % 3]}`;
        await person.say(group, text);
        written.push(text);
        if (i === 0) left -= 1;
      }
      return written;
    };
    const writing = Promise.all(people.map(write));
    for (const person of people) {
      for (const name of names) await linesOf(person).getByText(`${name} ${some} @`).waitFor(ofMany);
    }
    await Promise.all([cluster.node(0).kill(), cluster.node(1).kill()]);
    left = some;
    const written = await writing;

    for (const person of people) {
      await eventually('all is there, and sent', async () => {
        const pending = await linesOf(person).locator('[data-pending]').count();
        return pending === 0 && (await said(person)).length === written.flat().length;
      });
    }
    const shown = await said(ann);
    for (const [i, person] of people.entries()) {
      expect(await said(person)).toEqual(shown);
      expect(shown.filter((text) => text.startsWith(names[i] ?? ''))).toEqual(written[i]);
      // Everybody's own mentions stand out, and all of them are there.
      const own = shown.filter((text) => text.endsWith(`@${names[i]}`));
      await expect.poll(() => linesOf(person).locator('mark').count()).toBe(own.length);
      await person.page.getByRole('link', named('common.members', { count: 3 })).waitFor();
    }

    await asAnn.changes.edit({ ...second, text: 'By the old mill', clientEditId: 'e1' });
    for (const emoji of ['👍', '🎉']) await dan.client.changes.react({ ...first, emoji, remove: false });
    await dan.client.changes.pin(second);
    await dan.client.sendMessage({
      target: { conversationId },
      text: 'See you',
      clientMessageId: 'a2',
      replyTo: second.seq,
    });
    const talk = [
      'Shall we meet at six? | edited, 🎉 1, 👍 2',
      'Shall we meet at six?, By the old mill | edited, pinned',
      'By the old mill, See you | ',
    ];
    for (const address of addresses.slice(2)) {
      const client = clientOf([address]).as(dan.saved.token);
      const { items } = await client.listMessages({ target: { conversationId } });
      const texts = items.map((message) => textOf(message, items)).reverse();
      expect(texts.map(lineOf)).toEqual(talk);
    }
    await ann.page
      .getByRole('navigation', named('list.conversations'))
      .getByRole('link', { name: /dan/ })
      .click();
    const onPage = (text: string) =>
      lineOf(text.replace(t('conversation.edited'), 'edited').replace(t('conversation.pinned'), 'pinned'));
    await expect.poll(async () => (await ann.messages('dan').allInnerTexts()).map(onPage)).toEqual(talk);
    // Each message begins with its time.
    const onScreen = () => screen.text.split(/^ *\d\d:\d\d /m).slice(1);
    await expect.poll(() => onScreen().map(lineOf)).toEqual(talk);
  },
  limit,
);

async function logIn(servers: readonly string[], username: string): Promise<ChatClient> {
  const anonymous = clientOf(servers);
  const { saved } = await anonymous.logIn({ username, password, deviceName: 'test' });
  return anonymous.as(saved.token);
}

/** What the API says of a message, as people would be shown it. */
function textOf({ replyTo, text, reactions = [], editTime, pinned }: Message, all: readonly Message[]) {
  const quoted = all.find(({ seq }) => seq === replyTo)?.text ?? '';
  const counts = reactions.map(({ emoji, count }) => `${emoji} ${count}`);
  return [quoted, text, ...counts, editTime === undefined ? '' : 'edited', pinned ? 'pinned' : ''].join('\n');
}

/** The same of whatever shows a message: the quote and the text in their order, then what was done to it. */
function lineOf(shown: string): string {
  const texts = shown.match(/Shall we meet at \w+\?|By the (old )?mill|See you/g) ?? [];
  const done = shown.match(/(👍|🎉)\s*\d+|edited|pinned/gi) ?? [];
  const marks = new Set(done.map((mark) => mark.toLowerCase().replace(/\s+/, ' ')));
  return `${texts.join(', ')} | ${[...marks].sort().join(', ')}`;
}

function linesOf({ page }: Person) {
  return page.getByRole('list', named('conversation.messagesIn', { name: group }));
}

/** What was written amid it, in the order in which it is shown. */
async function said(person: Person): Promise<string[]> {
  // What is out of sight is not drawn, and has no inner text.
  const texts = await linesOf(person).locator('[data-said]').allTextContents();
  return texts.filter((text) => /^\w+ \d+ @\w+$/.test(text));
}

/** Somebody who writes one message after the other. */
class Writer {
  /** How many are still to be written. */
  left = Infinity;

  constructor(
    readonly person: Person,
    readonly name: string,
    readonly other: string,
  ) {}

  /** Returns what was written. */
  async write(): Promise<readonly string[]> {
    const written = [];
    for (let i = 0; this.left > 0; i += 1) {
      if (i === most) await eventually('the nodes are killed', () => this.left !== Infinity, limit);
      const text = `${this.name} ${i}`;
      await this.person.say(this.other, text);
      written.push(text);
      this.left -= 1;
    }
    return written;
  }
}

/** What both wrote amid it, in the order in which it is shown. */
async function saidTo(person: Person, other: string): Promise<string[]> {
  // What is out of sight is not drawn, and has no inner text.
  const texts = await person.messages(other).locator('[data-said]').allTextContents();
  return texts.filter((text) => /^(?:eva|finn) \d+$/.test(text));
}
