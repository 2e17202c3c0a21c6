import { Counter, type Registry } from 'prom-client';
import { lossReasons, type EventLosses } from '../../features/integrations/bots/event-queue/event-losses.js';

/** `losses`: undefined until the chat has started. */
export function addBotMetrics(registry: Registry, losses: () => EventLosses | undefined): void {
  new Counter({
    name: 'holdfast_bot_events_undelivered_total',
    help: 'Socket Mode events that a bot did not get or did not acknowledge, by reason (docs/api/socket-mode.md)',
    labelNames: ['reason'],
    registers: [registry],
    collect() {
      this.reset();
      for (const reason of lossReasons) this.inc({ reason }, losses()?.counts.get(reason) ?? 0);
    },
  });
}
