// How quickly the page answers, beside the page of the last release. Each has its default layout.
import type { Figure } from '../figure.js';
import { Row } from '../report/row.js';
import { median } from '../report/statistics.js';
import { root } from '../root.js';
import { MeasuredPage } from '../testbed/page.js';
import { lastRelease, releasedProgram } from '../testbed/release.js';
import { measured, startServer } from '../testbed/server.js';
import { fillTeamWorkspace, type BusyChannel } from '../testbed/team-workspace.js';
import { turn } from '../testbed/turn.js';

const messageRow = '[data-row="message"]';
/** Milliseconds for what follows an action, such as a send's confirmation. It counts as processor time. */
const aftermath = 150;

type Side = { readonly tab: MeasuredPage; readonly channels: readonly BusyChannel[] };

/** `prepare` is not measured. It returns the action, which resolves to the milliseconds until its result is painted. */
type Action = {
  readonly name: string;
  readonly times: number;
  readonly prepare: (side: Side, serial: number) => Promise<() => Promise<number>>;
};

const actions: readonly Action[] = [
  {
    name: 'opening a conversation',
    times: 16,
    async prepare({ tab, channels }, serial) {
      const { id, lastText } = turn(channels, serial);
      const { x = 0, y = 0 } = (await tab.page.locator(`nav a[href$="${id}"]`).boundingBox()) ?? {};
      await tab.page.mouse.move(x + 40, y + 12);
      const click = async () => tab.page.mouse.click(x + 40, y + 12);
      return async () => tab.timeOf('click', click, { selector: messageRow, text: lastText });
    },
  },
  {
    name: 'a keystroke',
    times: 30,
    async prepare({ tab }, serial) {
      await tab.page.locator('textarea').focus();
      return async () =>
        tab.timeOf('keydown', () => tab.page.keyboard.press(serial % 6 === 5 ? 'Space' : 'a'));
    },
  },
  {
    name: 'a send',
    times: 10,
    async prepare({ tab }, serial) {
      const text = `said ${serial}.`;
      await tab.page.locator('textarea').fill(text);
      await tab.idleFrame();
      return async () =>
        tab.timeOf('keydown', () => tab.page.keyboard.press('Enter'), { selector: messageRow, text });
    },
  },
];

export const pageRelease: Figure = {
  id: 'page-release',
  title: 'The page beside the last release',
  about: 'opening a conversation, typing and sending in a browser',
  onlyWhenNamed: true,

  async measure(_, { rounds }) {
    const ends: (() => Promise<void>)[] = [];
    const start = async (program: string): Promise<Side> => {
      const { webAddress, stop } = await startServer({ program, search: false });
      ends.push(stop);
      const channels = await fillTeamWorkspace(webAddress);
      const tab = await MeasuredPage.open(webAddress, 'reader');
      ends.push(async () => tab.close());
      return { tab, channels };
    };
    try {
      const sides = [await start(measured.program), await start(releasedProgram(root, lastRelease))] as const;
      const rows = actions.map((action) => ({
        action,
        painted: rowOf(`${action.name}, until it is painted`),
        busy: rowOf(`${action.name}, processor time of the page`),
      }));
      // Round 0 loads the rest of both pages, and warms them up.
      for (let round = 0; round <= rounds; round += 1) {
        for (const { action, painted, busy } of rows) {
          const [now, then] = await alternate(action, sides, round);
          if (round === 0 || !now || !then) continue;
          painted.add(now.painted, then.painted);
          busy.add(now.busy, then.busy);
        }
      }
      return rows.flatMap(({ painted, busy }) => [painted, busy]);
    } finally {
      for (const end of ends.reverse()) await end();
    }
  },
};

function rowOf(name: string): Row {
  return new Row({ name, unit: 'ms', floor: lastRelease.version, aims: [{ of: 'median', atMost: 1.2 }] });
}

type Times = { readonly painted: number; readonly busy: number };

/** The sides take turns after each action. Returns the medians of each side. */
async function alternate(
  { times, prepare }: Action,
  sides: readonly Side[],
  round: number,
): Promise<Times[]> {
  const results = sides.map((side) => ({ side, painted: [] as number[], busy: [] as number[] }));
  for (let i = 0; i < times; i += 1) {
    for (const { side, painted, busy } of results) {
      const act = await prepare(side, round * times + i);
      const before = await side.tab.processorTime('TaskDuration');
      painted.push(await act());
      await side.tab.page.waitForTimeout(aftermath);
      busy.push((await side.tab.processorTime('TaskDuration')) - before);
    }
  }
  return results.map(({ painted, busy }) => ({ painted: median(painted), busy: median(busy) }));
}
