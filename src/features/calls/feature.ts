import { defineFeature } from '../define-feature.js';
import { Calls } from './calls.js';
import type { CallOptions } from './calls.js';
import { callRoutes } from './routes.js';

type CallsFeatureOptions = {
  /** Default: calls work between devices that can reach each other directly. */
  readonly calls?: CallOptions | undefined;
};

export const callsFeature = defineFeature({
  routes: callRoutes,
  create(parts, options: CallsFeatureOptions) {
    const { context, accesses, live } = parts;
    return {
      services: { calls: new Calls(context, accesses, async (signal) => live.spread(signal), options.calls) },
    };
  },
});
