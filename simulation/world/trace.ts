import { createHash } from 'node:crypto';
import { world } from './world.js';

/** A shortened trace has every `fault`, and no `detail`. */
type Rank = 'fault' | 'step' | 'detail';
type Line = { readonly time: number; readonly rank: Rank; readonly text: string };

/** Number of lines of a shortened trace. */
const shown = 60;
const width = 160;

/** What happened in a run. Only replays have one, because writing it takes longer than the run. */
export class Trace {
  private readonly lines: Line[] = [];
  private readonly hash = createHash('sha256');

  /** `values`: count only for the digest. */
  add(rank: Rank, text: string, values: readonly Uint8Array[] = []): void {
    this.lines.push({ time: world.now, rank, text });
    for (const part of [`${world.now} ${text}`, ...values]) this.hash.update(part);
  }

  get digest(): string {
    return this.hash.copy().digest('hex').slice(0, 16);
  }

  get whole(): string[] {
    return this.lines.map(format);
  }

  /** The last steps before the faults ended, or before the first finding, and a few after that. */
  get shortened(): string[] {
    const steps = this.lines.filter(({ rank }) => rank !== 'detail');
    const end = steps.findIndex(({ text }) => /^(FOUND|FAULTS END)/.test(text)) + 10;
    const kept = steps.map((line, i) =>
      line.rank === 'fault' || (i < end && i >= end - shown) ? format(line) : '…',
    );
    return kept.filter((text, i) => text !== kept[i - 1]).map((text) => text.slice(0, width));
  }
}

function format({ time, text }: Line): string {
  return `${(time / 1_000).toFixed(4).padStart(10)}  ${text}`;
}
