import { defineFeature } from '../define-feature.js';
import { featureEvent } from '../feature-event.js';
import { Calls } from './calls.js';
import type { CallOptions } from './calls.js';
import { callRoutes } from './routes.js';

type CallsFeatureOptions = {
  /** Default: calls work between devices that can reach each other directly. */
  readonly calls?: CallOptions | undefined;
};

export const callsFeature = defineFeature({
  routes: callRoutes,
  create: (parts, options: CallsFeatureOptions) => ({
    services: { calls: new Calls(parts, options.calls) },
    hooks: { signalEvent: (signal) => featureEvent(signal.conversationId, { case: 'call', value: signal }) },
  }),
});
