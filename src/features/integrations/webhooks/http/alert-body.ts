// Alertmanager and Grafana send a whole group of alerts in one request, and give it up if it is refused for its size. So the
// largest outage would page nobody. The group's key follows the list, so the list is cut while the body is read.

/** Bytes after which further alerts are left out, after which a string ends, and after which the body counts as too large. */
const limits = { list: 512 * 1_024, string: 128 * 1_024, read: 64 * 1_024 * 1_024 };
const [quote, backslash, space, comma, openList, closeList, openObject, closeObject] =
  Buffer.from('"\\ ,[]{}');
/** How both senders begin an alert that is over. */
const resolved = Buffer.from('{"status":"resolved"');

/** Shortens JSON as the sender's own `max_alerts` would, and also cuts texts that list all alerts. */
export class AlertBody {
  private read = 0;
  private depth = 0;
  private isInList = false;
  private isInString = false;
  private isEscaped = false;
  private stringBytes = 0;
  private skipping: 'alerts' | 'string' | undefined;
  private dropped = 0;
  /** How many bytes of `resolved` the alert that is being left out has matched. -1: it is another one. */
  private matched = -1;

  /** The part of the next chunk that stays. */
  take(chunk: Buffer): Buffer {
    if (this.read > limits.read) return chunk;
    const kept = Buffer.allocUnsafe(chunk.length);
    let length = 0;
    for (const byte of chunk) {
      this.read += 1;
      if (this.matched >= 0) this.match(byte);
      if (this.isInString) this.stepInString(byte);
      else this.step(byte);
      if (this.skipping === undefined) kept[length++] = byte;
    }
    // A view would hold on to the memory of the whole chunk.
    return length === kept.length ? kept : Buffer.from(kept.subarray(0, length));
  }

  /** Adds the firing alerts that were left out to the sender's count of such alerts. */
  withCount(body: Buffer): Buffer {
    if (this.dropped === 0) return body;
    const add = (count: string) => String(Number(count) + this.dropped);
    return Buffer.from(body.toString().replace(/(?<="truncatedAlerts":)\d+/, add));
  }

  private match(byte: number): void {
    this.matched = byte === resolved[this.matched] ? this.matched + 1 : -1;
    if (this.matched === resolved.length) this.dropped -= 1;
  }

  private stepInString(byte: number): void {
    const { isEscaped } = this;
    this.isEscaped = !isEscaped && byte === backslash;
    this.stringBytes += 1;
    if (isEscaped) return;
    if (byte === quote) {
      this.isInString = false;
      if (this.skipping === 'string') this.skipping = undefined;
    }
    // Neither sign can be in the middle of a character or an escape.
    if (this.stringBytes > limits.string && (byte === space || byte === backslash))
      this.skipping ??= 'string';
  }

  private step(byte: number): void {
    if (byte === quote) [this.isInString, this.stringBytes] = [true, 0];
    else if (byte === openList || byte === openObject) {
      this.depth += 1;
      if (this.depth === 2) this.isInList = byte === openList;
    } else if (byte === closeList || byte === closeObject) {
      this.depth -= 1;
      if (this.depth === 1) this.skipping = undefined;
    } else if (byte === comma && this.depth === 2 && this.isInList && this.read > limits.list) {
      this.skipping = 'alerts';
      this.dropped += 1;
      this.matched = 0;
    }
  }
}
