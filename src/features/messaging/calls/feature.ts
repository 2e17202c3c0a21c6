import { defineFeature } from '../../define-feature.js';
import { featureEvent } from '../../feature-event.js';
import { notificationsFeature } from '../notifications/feature.js';
import { CallRecords } from './call-records.js';
import { Calls, type CallOptions } from './calls.js';
import { recordedCall } from './recorded-call.js';
import { Rings } from './rings.js';
import { callRoutes } from './routes.js';

type CallsFeatureOptions = {
  /** Default: calls work between devices that can reach each other directly. */
  readonly calls?: CallOptions | undefined;
};

export const callsFeature = defineFeature({
  needs: [notificationsFeature],
  routes: callRoutes,
  create(parts, options: CallsFeatureOptions) {
    const rings = new Rings(parts, options.calls?.enabled ?? true);
    return {
      services: { calls: new Calls(parts, options.calls), callRecords: new CallRecords(parts), rings },
      jobs: [rings],
      hooks: {
        amendmentRule: recordedCall,
        signalEvent: (signal) => featureEvent(signal.conversationId, { case: 'call', value: signal }),
      },
    };
  },
});
