import { createHistogram, type RecordableHistogram } from 'node:perf_hooks';
import { Job } from '../../platform/jobs/job.js';
import type { Rest } from '../../platform/jobs/rest.js';

/** Milliseconds between samples. */
const interval = 250;
/** Milliseconds of delay that end a rest, in which there would be too few samples. */
const busyLag = 100;

/** Measures how late the event loop runs timers. Node.js's own monitor would wake an idle process between the jobs. */
export class LoopDelay {
  private readonly histograms: RecordableHistogram[] = [];
  private readonly job: Job;

  constructor(rest?: Rest) {
    this.job = new Job({
      name: 'loop_delay',
      observer: undefined,
      interval,
      rest,
      run: (lag) => {
        if (lag > busyLag) rest?.interrupt();
        for (const histogram of this.histograms) histogram.record(Math.max(1, Math.round(lag * 1e6)));
      },
    });
  }

  /** Returns a histogram of the delays from now on, in nanoseconds. Its reader resets it. */
  follow(): RecordableHistogram {
    const histogram = createHistogram();
    this.histograms.push(histogram);
    this.job.start();
    return histogram;
  }

  close(): void {
    void this.job.close();
  }
}
