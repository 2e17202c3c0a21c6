import type { MessageInitShape } from '@bufbuild/protobuf';
import type { SubscribeResponseSchema } from '../api/holdfast/v1/message_pb.js';
import type { FeatureEvent } from '../chat/context/types.js';

type ApiEvent = Extract<MessageInitShape<typeof SubscribeResponseSchema>['event'], { case: string }>;

/** Checks a feature's own event against the API, which the core does not know. */
export function featureEvent(conversationId: string, event: ApiEvent): FeatureEvent {
  return { type: 'feature', conversationId, event };
}
