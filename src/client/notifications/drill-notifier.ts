import type { PendingDrill } from '../../model/drill.js';
import { drillTag } from '../../model/push-payload.js';
import type { Clock } from '../async/clock.js';
import type { ChatModel } from '../chat-model.js';
import { Ringer } from './ringer.js';

export type DrillNotifierDependencies = {
  /** `DrillClient.pending`. */
  readonly load: (signal: AbortSignal) => Promise<PendingDrill | undefined>;
  readonly clock: Pick<Clock, 'wait'>;
  readonly ring: (drill: PendingDrill) => void;
};

/** Rings for a drill as `UrgentNotifier` does for a message. */
export class DrillNotifier {
  private readonly ringer: Ringer<PendingDrill & { readonly mayRing: boolean }>;

  constructor({ load, clock, ring }: DrillNotifierDependencies) {
    const list = async (signal: AbortSignal) => {
      const drill = await load(signal);
      return drill ? [{ ...drill, mayRing: drill.ringSeconds > 0 }] : [];
    };
    this.ringer = new Ringer({ list, clock, ring, tagOf: drillTag });
  }

  start(model: Pick<ChatModel, 'getSnapshot' | 'subscribe' | 'on'>): void {
    this.ringer.start(
      model,
      ({ type }) => type === 'drillChanged' || (type === 'quietChanged' && this.ringer.items.length > 0),
    );
  }

  close(): void {
    this.ringer.close();
  }
}
