import { PayloadPart } from '../../../../model/slack/payload-part.js';

/** A request that can't be understood. `word`: what Slack answers. The message names the place. */
export class PayloadError extends Error {
  override readonly name = 'PayloadError';

  constructor(
    message: string,
    readonly word = 'invalid_payload',
  ) {
    super(message);
  }
}

/** A request's JSON. Reading a value of the wrong type throws PayloadError. */
export function payloadOf(value: unknown): PayloadPart {
  return new PayloadPart(value, (problem) => {
    throw new PayloadError(problem);
  });
}
