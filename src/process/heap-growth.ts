import { setFlagsFromString } from 'node:v8';
import { machineMemory } from '../platform/machine-memory.js';

/** Machines with up to this many bytes spend more CPU time on collecting garbage. */
const smallMachine = 1_024 ** 3;

/** By default, V8 lets the heap grow to four times its live objects before it collects garbage. */
export function limitHeapGrowth(): void {
  if (process.execArgv.some((flag) => /^--heap[-_]growing[-_]percent/.test(flag))) return;
  setFlagsFromString(`--heap-growing-percent=${machineMemory() <= smallMachine ? 30 : 60}`);
}
