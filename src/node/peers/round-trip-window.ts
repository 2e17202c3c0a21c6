/** Milliseconds for which a sample counts. A link that has become slower shows after this time. */
const windowLength = 60_000;
/** The first samples include the opening of the connection, and code that runs for the first time. */
const minSamples = 3;

/** The round-trip time of a link: the minimum of recent samples, because load can only add to a sample. */
export class RoundTripWindow {
  private samples: readonly { readonly at: number; readonly milliseconds: number }[] = [];

  /** `begin` and `end` are on the monotonic clock. */
  add(begin: number, end: number): void {
    const recent = this.samples.filter(({ at }) => end - at < windowLength);
    this.samples = [...recent, { at: end, milliseconds: end - begin }];
  }

  /** Rounded to a tenth. Undefined while there are too few samples. */
  get milliseconds(): number | undefined {
    if (this.samples.length < minSamples) return undefined;
    return Math.round(10 * Math.min(...this.samples.map(({ milliseconds }) => milliseconds))) / 10;
  }
}
