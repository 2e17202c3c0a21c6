// How quickly the page answers somebody with 50 conversations, one of them long.
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { named, t } from '../../test/testkit/browser/texts.js';
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { root } from '../root.js';
import { ChattyFolder } from '../testbed/chatty-folder.js';
import { MeasuredPage } from '../testbed/page.js';
import { startServer } from '../testbed/server.js';
import { turn } from '../testbed/turn.js';

/** Numbers of switches, typed letters and sent messages in a round. */
const count = { switches: 18, letters: 30, sends: 10, memory: 300 };
/** Number of conversations that the list shows without scrolling. */
const inSight = 8;
/** Milliseconds of scrolling, and pixels of each turn of the wheel. */
const scrolling = { time: 4_000, pixels: 600, pause: 30 };

const rowIn = (name: string) =>
  `[aria-label="${t('conversation.messagesWith', { name })}"] [data-row="message"]`;

export const page: Figure = {
  id: 'page',
  title: 'The page',
  about: 'switching, typing, sending, scrolling and loading in a browser',

  async measure(testbed, { rounds }) {
    const folder = await ChattyFolder.make(testbed.sizes.talk);
    try {
      const { webAddress, stop } = await startServer({ data: folder.data });
      try {
        const opened = await MeasuredPage.open(webAddress, folder.reader);
        try {
          return await new PageRun(opened, folder.friends).measure(rounds);
        } finally {
          await opened.close();
        }
      } finally {
        await stop();
      }
    } finally {
      folder.remove();
    }
  },
};

const frame = (name: string, atMost: number) =>
  new Row({ name: `${name}, over an idle frame`, unit: 'ms', aims: [{ of: 'median', atMost }] });

class PageRun {
  private readonly first = frame('a conversation opened for the first time', 50);
  private readonly again = frame('a conversation opened again', 50);
  private readonly typing = frame('a typed letter', 16);
  private readonly sending = frame('Enter until the message is shown', 16);
  private readonly scrolling = new Row({
    name: 'longest task while scrolling, if over 50 ms',
    unit: 'ms',
    aims: [{ of: 'median', atMost: 50 }],
  });
  private readonly loading = new Row({
    name: 'scripts of a reload until messages are shown',
    unit: 'ms',
    aims: [{ of: 'median', atMost: 300 }],
  });
  private readonly size = new Row({
    name: 'JavaScript before the first message, compressed',
    unit: 'KiB',
    aims: [{ of: 'median', atMost: 170 }],
  });
  private readonly memory = new Row({
    name: `memory after ${count.memory} switches`,
    unit: 'MB',
    floor: 'before them',
    aims: [{ of: 'median', atMost: 1.1 }],
  });

  constructor(
    private readonly opened: MeasuredPage,
    private readonly friends: readonly string[],
  ) {}

  async measure(rounds: number): Promise<readonly Row[]> {
    for (let round = 0; round < rounds; round += 1) {
      await this.reload();
      await this.switches(this.first, inSight);
      await this.switches(this.again, count.switches);
      await this.write(round);
      await this.scroll();
    }
    await this.remember();
    const { first, again, typing, sending, scrolling: tasks, loading, size, memory } = this;
    return [first, again, typing, sending, tasks, loading, size, memory];
  }

  private get long(): string {
    return turn(this.friends, 0);
  }

  private link(name: string) {
    return this.opened.page.getByRole('navigation', named('list.conversations')).getByRole('link', { name });
  }

  /** Loads the page again while the long conversation is open. */
  private async reload(): Promise<void> {
    const { page: tab } = this.opened;
    await this.link(this.long).click();
    await tab.locator(rowIn(this.long)).first().waitFor();
    await tab.reload({ waitUntil: 'commit' });
    const time = await this.opened.ask<number>('loaded');
    this.loading.add(await this.opened.processorTime('ScriptDuration'));
    this.loading.note('until messages are shown, ms', Math.round(time));
    this.size.add(firstScripts());
    // The rest of the page loads while nobody does anything.
    await tab.waitForTimeout(3_000);
  }

  private async switches(row: Row, times: number): Promise<void> {
    const names = (await this.opened.ask<readonly string[]>('people()')).slice(0, inSight);
    const found: number[] = [];
    const idle: number[] = [];
    const busy: number[] = [];
    for (let i = 0; i < times; i += 1) {
      const name = turn(names, i + 1);
      const selector = rowIn(name);
      idle.push(await this.opened.idleFrame());
      // Finding the link is not part of the click.
      const { x = 0, y = 0 } = (await this.link(name).boundingBox()) ?? {};
      const click = async () => this.opened.page.mouse.click(x + 20, y + 20);
      const before = await this.opened.processorTime('TaskDuration');
      found.push(await this.opened.timeOf('click', click, { selector }));
      busy.push((await this.opened.processorTime('TaskDuration')) - before);
    }
    row.note('processor time of the page, ms', median(busy));
    row.add(median(found) - median(idle));
    row.note('idle frame, ms', median(idle));
  }

  /** Types letters and sends messages in the long conversation. */
  private async write(round: number): Promise<void> {
    const { opened, typing, sending } = this;
    const { keyboard } = opened.page;
    await this.link(this.long).click();
    await opened.page.getByRole('textbox', named('conversation.messageTo', { name: this.long })).click();
    const letters: number[] = [];
    const sends: number[] = [];
    const idle: number[] = [];
    const busy = { letters: [] as number[], sends: [] as number[] };
    for (let i = 0; i < count.letters; i += 1) {
      idle.push(await opened.idleFrame());
      const before = await opened.processorTime('TaskDuration');
      letters.push(await opened.timeOf('keydown', () => keyboard.press(i % 6 === 5 ? 'Space' : 'a')));
      busy.letters.push((await opened.processorTime('TaskDuration')) - before);
    }
    typing.add(median(letters) - median(idle));
    await keyboard.press('Enter');
    for (let i = 0; i < count.sends; i += 1) {
      const text = `said ${round} ${i}.`;
      await keyboard.insertText(text);
      idle.push(await opened.idleFrame());
      const shown = { selector: rowIn(this.long), text };
      const before = await opened.processorTime('TaskDuration');
      sends.push(await opened.timeOf('keydown', () => keyboard.press('Enter'), shown));
      busy.sends.push((await opened.processorTime('TaskDuration')) - before);
    }
    sending.add(median(sends) - median(idle));
    typing.note('processor time of the page, ms', median(busy.letters));
    sending.note('processor time of the page, ms', median(busy.sends));
  }

  /** Scrolls up through the long conversation, which loads earlier messages on the way. */
  private async scroll(): Promise<void> {
    const { page: tab } = this.opened;
    await tab.locator(rowIn(this.long)).last().hover();
    await this.opened.ask('longTasks.splice(0)');
    const end = performance.now() + scrolling.time;
    while (performance.now() < end) {
      await tab.mouse.wheel(0, -scrolling.pixels);
      await tab.waitForTimeout(scrolling.pause);
    }
    const tasks = await this.opened.ask<readonly number[]>('longTasks');
    this.scrolling.add(Math.max(0, ...tasks));
    this.scrolling.note('tasks over 50 ms in the last round', tasks.length);
  }

  private async remember(): Promise<void> {
    const go = async (times: number) => {
      for (let i = 0; i < times; i += 1) {
        const name = turn(this.friends, i);
        await this.opened.page.evaluate(`location.hash = '#/with/${name}'`);
        await this.opened.page.locator(rowIn(name)).first().waitFor();
      }
    };
    await go(this.friends.length);
    const before = await this.opened.heap();
    await go(count.memory);
    this.memory.add((await this.opened.heap()) / 1e6, before / 1e6);
  }
}

/** KiB of the scripts without which the page shows nothing. */
function firstScripts(): number {
  const program = join(root, 'scripts', 'check-page-size.js');
  const { stdout } = spawnSync(process.execPath, [program], { encoding: 'utf8' });
  return Number(/([\d.]+) KiB of/.exec(stdout)?.[1]);
}
