/** Bytes of a new HTTP/2 connection's window (RFC 9113, 6.9.2). */
const initialWindow = 65_535;
const maxWindow = 64 * 1_024 * 1_024;
/** Milliseconds of traffic that may be in flight. Pings and messages wait behind it. */
const maxQueueTime = 1_000;
/**
 * A new connection that delivers this many bytes in so few milliseconds gets the largest window at once. Later bursts
 * prove nothing: TCP also releases data in a burst after a retransmission.
 */
const fastStart = { bytes: 48 * 1_024, time: 20 };
/** Smaller chunks begin no sample, because a pause usually follows them. */
const minBulkBytes = 1_024;

/**
 * Grows the receive window of an HTTP/2 connection with the rate at which data arrives. Node.js returns this window
 * on receipt, so it limits the bytes in flight, not memory. A large fixed window would let a file fill the buffers of
 * a slow link until pings time out.
 */
export class ConnectionWindow {
  size = initialWindow;
  private received = 0;
  private sampleStart = -Infinity;
  private sampleBytes = 0;

  /** Counts received data, and returns whether `size` has grown. `now`: milliseconds on a monotonic clock. */
  add(bytes: number, now: number): boolean {
    this.received += bytes;
    if (now - this.sampleStart >= maxQueueTime) {
      if (bytes < minBulkBytes) return false;
      this.sampleStart = now;
      this.sampleBytes = 0;
    }
    this.sampleBytes += bytes;
    const elapsed = now - this.sampleStart;
    const isFast =
      this.received <= 2 * initialWindow && this.sampleBytes >= fastStart.bytes && elapsed <= fastStart.time;
    // More than one window takes at least one round trip.
    if (this.size === maxWindow || (!isFast && this.sampleBytes <= this.size)) return false;
    const wanted = isFast ? maxWindow : (this.sampleBytes * maxQueueTime) / elapsed;
    this.size = Math.floor(Math.min(wanted, maxWindow));
    this.sampleStart = -Infinity;
    return true;
  }
}
