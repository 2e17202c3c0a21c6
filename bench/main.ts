// `npm run bench`: measures all figures and their floors, and writes the results as text, JSON and plots.
// bench/README.md explains each figure. Missed aims don't cause an error status.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { whyNoBed } from '../harness/bed/requirements.js';
import type { Figure, FigureOptions } from './figure.js';
import { figures } from './figures.js';
import { describeMachine } from './report/machine.js';
import { figurePlot, overviewPlot } from './report/plots.js';
import type { Row } from './report/row.js';
import { figureText, machineText, reportText, rowText, verdict, type Measured } from './report/text.js';
import { root } from './root.js';
import { Testbed, isSize, sizes } from './testbed/testbed.js';

const usage = `npm run bench -- [options]
  --list           names the figures
  --only A,B       measures these figures only
  --rounds N       rounds of each figure (default 5)
  --scale SIZE     full (default); medium: a tenth of the messages, a fifth of the subscribers; small: to try
                   whether a figure works, its numbers mean nothing
  --hosts          runs each node of a cluster on a host of the test bed
  --delay MS       the same, with this delay in each direction between any two nodes
  --messages N     long-run: messages at full load (default: a million, or less with --scale)
  --in-flight N    long-run: sends that each sender keeps in flight at full load (default 8)
  --minutes N      long-run: ends the full load after this time, even if messages are left
                   step-downs: the duration of each case (default 10)
  --cases A,B      partial-failures, step-downs: runs these cases only
  --logs DIR       partial-failures, provider-faults, step-downs: saves the nodes' logs there
  --out DIR        where report.txt, results.json and the plots go (default bench/results/TIME)
  --json FILE      writes the JSON there too`;

function refuse(sentence: string): never {
  process.stderr.write(`bench: ${sentence}\n${usage}\n`);
  process.exit(2);
}

function readOptions() {
  const options = {
    list: { type: 'boolean' },
    only: { type: 'string' },
    rounds: { type: 'string', default: '5' },
    scale: { type: 'string', default: 'full' },
    hosts: { type: 'boolean', default: false },
    delay: { type: 'string' },
    messages: { type: 'string' },
    'in-flight': { type: 'string' },
    minutes: { type: 'string' },
    cases: { type: 'string' },
    logs: { type: 'string' },
    out: { type: 'string' },
    json: { type: 'string' },
    help: { type: 'boolean' },
  } as const;
  try {
    return parseArgs({ options }).values;
  } catch (error) {
    return refuse((error as Error).message);
  }
}

function choose(only: string | undefined): readonly Figure[] {
  if (only === undefined) return figures.filter(({ onlyWhenNamed }) => !onlyWhenNamed);
  return only.split(',').map((id) => {
    const figure = figures.find((one) => one.id === id);
    return figure ?? refuse(`there is no figure ${id}`);
  });
}

function wholeNumber(name: string, text: string): number {
  return /^[1-9]\d*$/.test(text) ? Number(text) : refuse(`--${name} is a whole number from 1`);
}

async function measure(
  figure: Figure,
  testbed: Testbed,
  options: Omit<FigureOptions, 'report'>,
): Promise<Measured> {
  const { id, title } = figure;
  const begin = performance.now();
  const seconds = () => (performance.now() - begin) / 1_000;
  const reported: Row[] = [];
  const report = (row: Row) => {
    process.stderr.write(`${rowText(row.summary())}\n`);
    reported.push(row);
  };
  try {
    const rows = await figure.measure(testbed, { ...options, report });
    return { id, title, rows: [...reported, ...rows].map((row) => row.summary()), seconds: seconds() };
  } catch (error) {
    // Continue with the other figures.
    const { message, stack = message } = error as Error;
    process.stderr.write(`${stack}\n`);
    return { id, title, rows: reported.map((row) => row.summary()), error: message, seconds: seconds() };
  }
}

function write(folder: string, name: string, text: string): void {
  const path = resolve(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}

const { list, only, rounds, scale, hosts, delay, cases, logs, out, json, help, ...load } = readOptions();
if (help) {
  process.stdout.write(`${usage}\n`);
  process.exit(0);
}
if (list) {
  for (const { id, title, about } of figures) process.stdout.write(`${id.padEnd(18)} ${title}: ${about}\n`);
  process.exit(0);
}
if (!isSize(scale)) refuse(`--scale is one of ${Object.keys(sizes).join(', ')}`);
if (delay !== undefined && !/^\d{1,3}$/.test(delay)) refuse('--delay is a whole number from 0 to 999');
const onHosts = hosts || delay !== undefined;
const noBed = onHosts ? whyNoBed() : undefined;
if (noBed !== undefined) refuse(noBed);
const chosen = choose(only);
const options = {
  rounds: wholeNumber('rounds', rounds),
  size: scale,
  ...(load.messages !== undefined && { messages: wholeNumber('messages', load.messages) }),
  ...(load['in-flight'] !== undefined && { inFlight: wholeNumber('in-flight', load['in-flight']) }),
  ...(load.minutes !== undefined && { minutes: wholeNumber('minutes', load.minutes) }),
  ...(cases !== undefined && { cases: cases.split(',') }),
  ...(logs && { logs }),
  ...(onHosts && { hosts: { delay: Number(delay ?? 0) } }),
};
const machine = describeMachine();
const folder = out ?? join(root, 'bench', 'results', new Date().toISOString().replaceAll(/[:.]/g, '-'));

process.stdout.write(`${machineText(machine)}\n\n`);
const testbed = new Testbed(options);
for (const signal of ['SIGINT', 'SIGTERM'] as const) {
  // Everything that figures have started ends with this program. The testbed must also remove its files.
  process.once(signal, () => void testbed.close().finally(() => process.exit(1)));
}
const measured: Measured[] = [];

/** After each figure, so that an interrupted run keeps its results. */
function writeResults(): void {
  const result = { format: 'holdfast-bench', version: 1, machine, options };
  const whole = { ...result, finished: new Date().toISOString(), figures: measured };
  write(folder, 'results.json', `${JSON.stringify(whole, undefined, 2)}\n`);
  write(folder, 'report.txt', reportText(whole));
  const plotted = measured.filter(({ rows }) => rows.length > 0);
  if (plotted.length > 0) write(folder, 'overview.svg', overviewPlot(plotted));
  for (const figure of plotted) write(folder, `${figure.id}.svg`, figurePlot(figure));
  if (json !== undefined) write('.', json, `${JSON.stringify(whole, undefined, 2)}\n`);
}

try {
  for (const figure of chosen) {
    process.stderr.write(`${figure.title} …\n`);
    const result = await measure(figure, testbed, options);
    measured.push(result);
    writeResults();
    process.stdout.write(`${figureText(result)}\n\n`);
  }
} finally {
  await testbed.close();
}
process.stdout.write(`${verdict(measured)}\n${folder}: report.txt, results.json and the plots\n`);
// Also ends what a failed figure may have left running.
process.exit(0);
