import type { DescMessage, DescMethodUnary, MessageShape } from '@bufbuild/protobuf';
import { encodePlain, type PlainFields } from '../../wire/encode-plain.js';
import type { Failover, RequestRules, ServerRequest } from '../transport/failover.js';

/** The two retry rules. */
export type Requester = Pick<Failover, 'repeat' | 'once'> &
  Partial<Pick<Failover, 'encryption' | 'isRewound'>>;

/** One request for `Failover.repeat` or `once`. Each attempt sends the fields as they are now. */
export function unary<I extends DescMessage, O extends DescMessage>(
  method: DescMethodUnary<I, O>,
  fields: PlainFields<MessageShape<I>>,
): ServerRequest<MessageShape<O>> {
  const input = encodePlain(method.input, fields);
  return async ({ transport }, { signal, headers }) =>
    (await transport.unary(method, signal, undefined, headers, input)).message;
}

/**
 * The base of all classes that wrap the API. Each of their methods names its retry rule and its RPC:
 * `await this.repeat(rpc.setReminder, { conversationId, seq, remindTime }, options)`.
 */
export abstract class ServiceClient<F extends Requester = Failover> {
  /** Private at run time too, so that logging a client does not show its token. */
  readonly #failover: F;

  constructor(failover: F) {
    this.#failover = failover;
  }

  protected get failover(): F {
    return this.#failover;
  }

  /** For reads and idempotent writes: retries on any server, also after an attempt with an unknown outcome. */
  protected async repeat<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    fields: PlainFields<MessageShape<I>>,
    rules: RequestRules = {},
  ): Promise<MessageShape<O>> {
    return this.#send('repeat', method, fields, rules);
  }

  /** For writes that must not run twice: retries only if nothing was done. */
  protected async once<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    fields: PlainFields<MessageShape<I>>,
    rules: RequestRules = {},
  ): Promise<MessageShape<O>> {
    return this.#send('once', method, fields, rules);
  }

  async #send<I extends DescMessage, O extends DescMessage>(
    rule: 'repeat' | 'once',
    method: DescMethodUnary<I, O>,
    fields: PlainFields<MessageShape<I>>,
    rules: RequestRules,
  ): Promise<MessageShape<O>> {
    const failover = this.#failover;
    const send = async (): Promise<MessageShape<O>> => failover[rule](unary(method, fields), rules);
    return (
      failover.encryption?.request(
        method.name,
        fields,
        { ...rules, isRewound: failover.isRewound, schema: method.input },
        send,
      ) ?? send()
    );
  }
}
