// PagerDuty's Events API, versions 1 and 2 (docs/api/webhooks.md).

import { jsonReply } from '../../../../rpc/http/replies.js';
import { PayloadError, payloadOf } from '../../bots/payloads/payload.js';
import type { KeyedPost } from '../formats/incoming-post.js';
import { pagerDutyEvent, pagerDutyV1Event } from '../formats/pagerduty-event.js';
import type { EventApi } from './event-requests.js';

type Version = {
  readonly tokenField: string;
  readonly keyField: string;
  /** The statuses of success and of throttling. */
  readonly accepted: number;
  readonly busy: number;
  readonly read: (json: unknown) => KeyedPost;
};

export const pagerDutyV2 = apiOf({
  tokenField: 'routing_key',
  keyField: 'dedup_key',
  accepted: 202,
  busy: 429,
  read: pagerDutyEvent,
});
export const pagerDutyV1 = apiOf({
  tokenField: 'service_key',
  keyField: 'incident_key',
  accepted: 200,
  busy: 403,
  read: pagerDutyV1Event,
});

function apiOf({ tokenField, keyField, accepted, busy, read }: Version): EventApi {
  return {
    format: 'PagerDuty',
    onlyPost: true,
    tokenOf(_, json) {
      const token = json === undefined ? undefined : payloadOf(json).text(tokenField);
      if (token === '') throw new PayloadError(`${tokenField} is required: use a bot token`);
      return token ?? '';
    },
    read: (_, json) => read(json()),
    accepted: ({ event }) =>
      jsonReply(accepted, { status: 'success', message: 'Event processed', [keyField]: event.key }),
    refused(failure, problem) {
      const retried = { busy, unavailable: 503, internal: 500 };
      if (failure === 'busy' || failure === 'unavailable' || failure === 'internal')
        return [retried[failure], { status: 'error', message: 'Event not processed', errors: [problem] }];
      const unknown = `${tokenField} is not a bot token, or the token was revoked`;
      // This is the only status whose reasons Alertmanager logs.
      return [
        400,
        {
          status: 'invalid event',
          message: 'Event object is invalid',
          errors: [failure === 'unauthenticated' ? unknown : problem],
        },
      ];
    },
  };
}
