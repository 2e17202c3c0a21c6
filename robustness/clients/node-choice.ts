import type { Random } from '../random.js';
import type { Way } from './caller.js';

/**
 * Milliseconds. A node without a majority must refuse within 5 s, so only a client with a longer deadline can
 * check this.
 */
const patient = 9_000;
const usual = 2_500;

/**
 * Chooses the node for each call. Like a real client, it stays with a node for a while, and usually changes
 * after a failure.
 */
export class NodeChoice {
  private node: number;

  constructor(
    private readonly random: Random,
    readonly count: number,
  ) {
    this.node = random.int(0, count);
  }

  next(): Way {
    if (this.random.chance(0.1)) this.move();
    const deadline = this.random.chance(0.04)
      ? this.random.int(2, 150)
      : this.random.chance(0.35)
        ? patient
        : usual;
    return { node: this.node, deadline };
  }

  /** For calls that should succeed even if they take long. */
  patient(): Way {
    return { node: this.node, deadline: patient };
  }

  /**
   * For rare calls that take several steps. On a busy machine they outlast the usual deadline, and a round
   * needs some of them to succeed.
   */
  mostlyPatient(): Way {
    return this.random.chance(0.7) ? this.patient() : this.next();
  }

  failed(): void {
    if (this.random.chance(0.7)) this.move();
  }

  move(): void {
    this.node = this.random.int(0, this.count);
  }
}
