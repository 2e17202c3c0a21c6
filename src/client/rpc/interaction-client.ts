import { createClient } from '@connectrpc/connect';
import type { CallOptions, Client } from '@connectrpc/connect';
import { InteractionService } from '../../api/holdfast/v1/interaction_pb.js';
import type {
  ButtonPress,
  CommandInput,
  EphemeralChange,
  EphemeralPost,
  EphemeralReply,
  EphemeralTarget,
  PressRequest,
  SlashCommand,
} from '../../model/content/interactions.js';
import { encodeButton } from '../../wire/content.js';
import { decodeEphemeral, decodePress } from '../../wire/interactions.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, Failover, RequestOptions } from '../transport/failover.js';

export type { Button, Buttons } from '../../model/content/content.js';
export { interactionLimits } from '../../model/content/interactions.js';
export type {
  ButtonPress,
  CommandInput,
  EphemeralChange,
  EphemeralPost,
  EphemeralReply,
  EphemeralTarget,
  PressRequest,
  SlashCommand,
} from '../../model/content/interactions.js';

/** Buttons, ephemeral replies and slash commands. All methods are idempotent, and throw as those of `ChatClient`. */
export class InteractionClient {
  /** Private at run time too, because it contains the token. */
  readonly #failover: Failover;

  private constructor(failover: Failover) {
    this.#failover = failover;
  }

  static of(client: ExtensibleClient): InteractionClient {
    return client.extend((failover) => new InteractionClient(failover));
  }

  async press(press: PressRequest, options: RequestOptions = {}): Promise<void> {
    const { seq = 0, ephemeralId = '', rowId = '' } = press;
    const request = { ...press, seq: BigInt(seq), ephemeralId, rowId };
    await this.repeat((service, call) => service.pressButton(request, call), options);
  }

  /** The bot's unconfirmed presses, oldest first. Call it after connecting and on `pressesChanged`. */
  async listPresses(options: RequestOptions = {}): Promise<readonly ButtonPress[]> {
    const { presses } = await this.repeat((service, call) => service.listPresses({}, call), options);
    return presses.map(decodePress);
  }

  async confirmPresses(ids: readonly string[], options: RequestOptions = {}): Promise<void> {
    await this.repeat((service, call) => service.confirmPresses({ ids: [...ids] }, call), options);
  }

  async postEphemeral(post: EphemeralPost, options: RequestOptions = {}): Promise<EphemeralReply> {
    const { threadSeq = 0, buttons = [] } = post;
    const request = { ...post, threadSeq: BigInt(threadSeq), buttons: buttons.map(encodeButton) };
    const { reply } = await this.repeat((service, call) => service.postEphemeral(request, call), options);
    return decodeEphemeral(requiredField(reply));
  }

  async replaceEphemeral(change: EphemeralChange, options: RequestOptions = {}): Promise<EphemeralReply> {
    const request = { ...change, buttons: (change.buttons ?? []).map(encodeButton) };
    const { reply } = await this.repeat((service, call) => service.replaceEphemeral(request, call), options);
    return decodeEphemeral(requiredField(reply));
  }

  /** The replies for the user in all conversations, oldest first. List again on `ephemeralChanged`. */
  async listEphemeral(options: RequestOptions = {}): Promise<readonly EphemeralReply[]> {
    const { replies } = await this.repeat((service, call) => service.listEphemeral({}, call), options);
    return replies.map(decodeEphemeral);
  }

  async dismissEphemeral(
    { id, accountId = '' }: EphemeralTarget,
    options: RequestOptions = {},
  ): Promise<void> {
    await this.repeat((service, call) => service.dismissEphemeral({ id, accountId }, call), options);
  }

  /** Replaces the commands that are suggested for the bot. */
  async setCommands(commands: readonly CommandInput[], options: RequestOptions = {}): Promise<void> {
    await this.repeat((service, call) => service.setCommands({ commands: [...commands] }, call), options);
  }

  async listCommands(conversationId: string, options: RequestOptions = {}): Promise<readonly SlashCommand[]> {
    const { commands } = await this.repeat(
      (service, call) => service.listCommands({ conversationId }, call),
      options,
    );
    return commands.map(({ name, description, botId, bot }) => ({ name, description, botId, bot }));
  }

  private async repeat<T>(
    request: (service: Client<typeof InteractionService>, call: CallOptions) => Promise<T>,
    options: RequestOptions,
  ): Promise<T> {
    return this.#failover.repeat(
      ({ transport }, call) => request(createClient(InteractionService, transport), call),
      options,
    );
  }
}
