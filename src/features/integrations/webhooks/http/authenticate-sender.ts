import type { Caller } from '../../../../chat/context/types.js';
import { isRefusal } from '../../../../chat/errors/chat-error.js';
import type { HttpContext } from '../../../../rpc/http/endpoint.js';
import type { Refusals, RefusedRequest } from '../refusals.js';
import type { Webhooks } from '../webhooks.js';

export type WebhookContext = HttpContext<{ readonly webhooks: Webhooks; readonly refusals: Refusals }>;

/** If the token belonged to a bot that is now disabled, the owners are told. */
export async function authenticateSender({ call }: WebhookContext, token: string): Promise<Caller> {
  const { sessions, refusals } = call.chat;
  try {
    return await call.time.apply('read', async () => sessions.authenticate(token));
  } catch (error) {
    if (isRefusal(error, 'SESSION_ENDED'))
      await call.time.apply('change', async () => refusals.reportRevoked(token));
    throw error;
  }
}

/** Tells the owners of an alert for which there was no memory. Never throws, so that the sender is told to retry. */
export async function reportOverload(
  context: WebhookContext,
  token: string,
  refused: Omit<RefusedRequest, 'body'>,
): Promise<void> {
  const { call } = context;
  await authenticateSender(context, token)
    .then(async (caller) =>
      call.time.apply('change', async () =>
        call.chat.refusals.report(caller, { ...refused, body: () => '' }),
      ),
    )
    .catch(() => undefined);
}
