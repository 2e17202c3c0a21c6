import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { clockKinds, damageKinds, faultKinds, partialKinds, type FaultKind } from './faults/fault.js';
import { transports, type Transport } from './history/transport-record.js';

export type Options = {
  readonly minutes: number;
  readonly seed: number;
  readonly nodes: number;
  /** Runs the nodes on the test bed. `delay`: milliseconds in each direction between any two. */
  readonly hosts: { readonly delay: number } | undefined;
  /** Only notifications on devices are tried, with dying nodes, in one round. */
  readonly notifications: boolean;
  readonly faults: readonly FaultKind[];
  readonly transports: readonly Transport[];
  /**
   * Name of a server with a built-in bug that the checker must find, or `all`; undefined for the normal
   * server.
   */
  readonly mutant: string | undefined;
  /** Folder for the files of all rounds; undefined for a temporary one. */
  readonly folder: string | undefined;
  /** Also keep the files of rounds without findings. */
  readonly keep: boolean;
  /** A folder with the files of earlier rounds. They are checked again, and no new round runs. */
  readonly check: string | undefined;
};

export const usage = `npm run robustness -- [--minutes 2] [--seed N] [--nodes 5] [--notifications] [--faults partial,${faultKinds.join(',')}]
  [--transports ${transports.join(',')}] [--hosts] [--delay MS] [--mutant NAME|all] [--folder PATH] [--keep] [--check PATH]`;

/** Shorter runs have no time for the long faults. They include one only if `--faults` names it. */
const minutesForLongFaults = 4;
const longFaults: readonly FaultKind[] = ['quota', 'clock-leader', 'outage'];

/** Throws an Error that names the wrong option. */
export function readOptions(args: readonly string[]): Options {
  const { values } = parseArgs({
    args: [...args],
    options: {
      minutes: { type: 'string', default: '2' },
      seed: { type: 'string' },
      nodes: { type: 'string', default: '5' },
      hosts: { type: 'boolean', default: false },
      delay: { type: 'string' },
      notifications: { type: 'boolean', default: false },
      faults: { type: 'string' },
      transports: { type: 'string' },
      mutant: { type: 'string' },
      folder: { type: 'string' },
      keep: { type: 'boolean', default: false },
      check: { type: 'string' },
    },
  });
  const minutes = number('minutes', values.minutes, 0.1, 24 * 60);
  const nodes = number('nodes', values.nodes, 1, 9);
  const onHosts = values.hosts || values.delay !== undefined;
  if (onHosts && values.notifications)
    throw new Error('--notifications: does not run with --hosts or --delay');
  if (values.notifications && values.transports !== undefined)
    throw new Error('--notifications: does not run with --transports');
  const needsRepair = (kind: FaultKind) => [...damageKinds, 'stale-majority'].includes(kind);
  const isPossible = (kind: FaultKind) =>
    needsRepair(kind)
      ? nodes >= 3
      : ![...clockKinds, ...partialKinds, 'block-raft', 'outage'].includes(kind) ||
        (onHosts ? nodes >= 3 : kind === 'clock');
  const hasTime = minutes >= minutesForLongFaults || values.check !== undefined;
  const faults =
    readList('faults', values.faults?.replace(/\bpartial\b/, partialKinds.join()), faultKinds) ??
    faultKinds.filter((kind) => isPossible(kind) && (hasTime || !longFaults.includes(kind)));
  const impossible = faults.find((kind) => !isPossible(kind));
  if (impossible)
    throw new Error(
      `--faults: ${impossible} needs ${onHosts || needsRepair(impossible) ? 'three nodes or more' : '--hosts'}`,
    );
  return {
    minutes,
    seed: values.seed === undefined ? randomInt(2 ** 31) : number('seed', values.seed, 0, 2 ** 32 - 1),
    nodes,
    hosts: onHosts ? { delay: number('delay', values.delay ?? '0', 0, 1_000) } : undefined,
    notifications: values.notifications,
    faults,
    transports: [...new Set(readList('transports', values.transports, transports) ?? transports)],
    mutant: values.mutant,
    folder: values.folder,
    keep: values.keep,
    check: values.check,
  };
}

function readList<T extends string>(
  option: string,
  text: string | undefined,
  kinds: readonly T[],
): T[] | undefined {
  if (text === undefined) return undefined;
  return text.split(',').map((name) => {
    const kind = kinds.find((one) => one === name.trim());
    if (!kind) throw new Error(`--${option}: ${name} is none of ${kinds.join(', ')}`);
    return kind;
  });
}

function number(name: string, text: string, least: number, most: number): number {
  const value = Number(text);
  const whole = name === 'minutes' || Number.isInteger(value);
  if (text.trim() === '' || !whole || !(value >= least && value <= most))
    throw new Error(`--${name}: must be a number from ${least} to ${most}`);
  return value;
}
