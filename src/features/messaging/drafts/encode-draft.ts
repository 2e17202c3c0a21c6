import type { MessageInitShape } from '@bufbuild/protobuf';
import { timestampFromMs } from '@bufbuild/protobuf/wkt';
import type { DraftSchema } from '../../../api/holdfast/v1/message_pb.js';
import type { FeatureEvent } from '../../../chat/context/types.js';
import type { Draft } from '../../../model/types.js';
import { featureEvent } from '../../feature-event.js';

export function encodeDraft(draft: Draft): MessageInitShape<typeof DraftSchema> {
  const { conversationId, text, version, saveTime } = draft;
  const time = saveTime > 0 && { saveTime: timestampFromMs(saveTime) };
  return { conversationId, text, version: BigInt(version), ...time };
}

export function draftEvent(draft: Draft): FeatureEvent {
  return featureEvent(draft.conversationId, { case: 'personal', value: { draft: encodeDraft(draft) } });
}
