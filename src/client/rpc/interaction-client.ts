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
import { decodeEphemeral, decodePress } from '../../wire/interactions.js';
import { pick } from '../codec/pick.js';
import { requiredField } from '../codec/required-field.js';
import type { ExtensibleClient, RequestOptions } from '../transport/failover.js';
import { ServiceClient } from './service-client.js';

export type { Button, Buttons } from '../../model/content/content.js';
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

const rpc = InteractionService.method;

/** Buttons, ephemeral replies and slash commands. All methods are idempotent, and throw as those of `ChatClient`. */
export class InteractionClient extends ServiceClient {
  static of(client: ExtensibleClient): InteractionClient {
    return client.extend((failover) => new InteractionClient(failover));
  }

  async press(press: PressRequest, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.pressButton, press, options);
  }

  /** The bot's unconfirmed presses, oldest first. Call it after connecting and on `pressesChanged`. */
  async listPresses(options: RequestOptions = {}): Promise<readonly ButtonPress[]> {
    return (await this.repeat(rpc.listPresses, {}, options)).presses.map(decodePress);
  }

  async confirmPresses(ids: readonly string[], options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.confirmPresses, { ids }, options);
  }

  async postEphemeral(post: EphemeralPost, options: RequestOptions = {}): Promise<EphemeralReply> {
    return decodeEphemeral(requiredField((await this.repeat(rpc.postEphemeral, post, options)).reply));
  }

  async replaceEphemeral(change: EphemeralChange, options: RequestOptions = {}): Promise<EphemeralReply> {
    return decodeEphemeral(requiredField((await this.repeat(rpc.replaceEphemeral, change, options)).reply));
  }

  /** The replies for the user in all conversations, oldest first. List again on `ephemeralChanged`. */
  async listEphemeral(options: RequestOptions = {}): Promise<readonly EphemeralReply[]> {
    return (await this.repeat(rpc.listEphemeral, {}, options)).replies.map(decodeEphemeral);
  }

  async dismissEphemeral(target: EphemeralTarget, options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.dismissEphemeral, target, options);
  }

  /** Replaces the commands that are suggested for the bot. */
  async setCommands(commands: readonly CommandInput[], options: RequestOptions = {}): Promise<void> {
    await this.repeat(rpc.setCommands, { commands }, options);
  }

  async listCommands(conversationId: string, options: RequestOptions = {}): Promise<readonly SlashCommand[]> {
    const { commands } = await this.repeat(rpc.listCommands, { conversationId }, options);
    return commands.map((command) => pick(command, 'name', 'description', 'botId', 'bot'));
  }
}
