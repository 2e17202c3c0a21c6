import { StringDecoder } from 'node:string_decoder';
import { KeyParser, type Key } from './key-parser.js';
import { LineEnds } from './line-ends.js';

/**
 * Milliseconds after which a single Escape counts as the key. The parts of one key arrive faster, even over slow
 * connections.
 */
const escapeDelay = 60;
/** Milliseconds without input after which a paste has ended. */
const pieceDelay = 25;

export type KeyboardEvents = {
  readonly onKey: (key: Key) => void;
  /** The terminal is gone. */
  readonly onGone: () => void;
};

/** The keys of a terminal in raw mode. */
export class Keyboard {
  private parser = new KeyParser();
  private decoder = new StringDecoder('utf8');
  private timer: NodeJS.Timeout | undefined;
  private readonly lineEnds = new LineEnds();
  private pieceTimer: NodeJS.Timeout | undefined;

  constructor(
    private readonly input: NodeJS.ReadStream,
    private readonly events: KeyboardEvents,
  ) {
    // Also listens while closed, because an unhandled error would end the program.
    input.on('error', events.onGone);
  }

  /** Switches the terminal to raw mode, even if another program has changed its mode meanwhile. Idempotent. */
  open(): void {
    // A second listener would double each key. Node.js sets the mode only if it believes that it has changed.
    this.close();
    this.input.setRawMode(true);
    this.input.on('data', this.receive).on('end', this.events.onGone);
    this.input.resume();
  }

  /** Restores the terminal. Idempotent. */
  close(): void {
    clearTimeout(this.timer);
    clearTimeout(this.pieceTimer);
    // An Enter that was held back was typed before.
    this.pass(this.lineEnds.settle());
    this.input.off('data', this.receive).off('end', this.events.onGone);
    try {
      this.input.setRawMode(false);
    } catch {
      // The terminal is gone.
    }
    this.input.pause();
  }

  private readonly receive = (chunk: Buffer): void => {
    clearTimeout(this.timer);
    clearTimeout(this.pieceTimer);
    this.pass(this.lineEnds.push(this.parser.push(this.decoder.write(chunk))));
    this.pieceTimer = setTimeout(() => this.pass(this.lineEnds.settle()), pieceDelay);
    if (!this.parser.pending) return;
    this.timer = setTimeout(() => {
      this.pass(this.lineEnds.push(this.parser.flush()));
      this.pass(this.lineEnds.settle());
    }, escapeDelay);
  };

  private pass(keys: readonly Key[]): void {
    for (const key of keys) this.events.onKey(key);
  }
}
