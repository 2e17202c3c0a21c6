import type { DescMessage, DescMethodUnary, MessageInitShape, MessageShape } from '@bufbuild/protobuf';
import type { PushDevice } from '../../harness/push-service.js';
import { PushService } from '../../src/api/holdfast/v1/push_pb.js';
import type { Login } from '../clients/caller.js';
import { endOf, type Recorder } from '../clients/recorder.js';
import { untilOk } from './people.js';

/** For preparations. They are not recorded, so that the checker of groups does not know their groups. */
export async function unrecorded<I extends DescMessage, O extends DescMessage>(
  recorder: Recorder,
  { token }: Login,
  method: DescMethodUnary<I, O>,
  request: MessageInitShape<I>,
): Promise<MessageShape<O>> {
  return untilOk<MessageShape<O>>(async ({ node, deadline }) =>
    recorder
      .connection(node)
      .call(method, request, { token, deadline })
      .then((reply) => ({ outcome: 'ok', reason: '', reply }), endOf),
  );
}

export async function addDevice(recorder: Recorder, login: Login, device: PushDevice): Promise<void> {
  const { endpoint, key, secret, withText } = device.subscription;
  const subscription = { endpoint, p256dh: Buffer.from(key), auth: Buffer.from(secret), withText };
  await unrecorded(recorder, login, PushService.method.setPushSubscription, { subscription });
}
