import { ChatHost, type HostOptions } from '../chat/chat-host.js';
import type { CoreChat } from '../chat/chat.js';
import type { ChatContext } from '../chat/context/chat-context.js';
import type { OptionsOf, ServicesOf } from './define-feature.js';
import { allTables, features, allSecrets, type RegisteredFeature } from './features.js';
import { SecretRotation } from './secrets/secret-rotation.js';
import type { Secret } from './secrets/secret.js';

/** Everything that clients can do, without transport and encoding. */
export type Chat = CoreChat & ServicesOf<RegisteredFeature> & { readonly secretRotation: SecretRotation };

export type ChatOptions = Omit<HostOptions, 'allTables'> & OptionsOf<RegisteredFeature>;

/** Builds the core and every feature. Nothing runs before `start`. */
export function createChat(context: ChatContext, options: ChatOptions = {}): Chat {
  const host = new ChatHost(context, { ...options, allTables });
  const services = {};
  for (const feature of features) {
    // `defineFeature` has checked both arguments against what each feature needs.
    const created = feature.create({ ...host.core, ...services } as never, options as never);
    const taken = Object.keys(created.services).find((name) => name in services || name in host.chat);
    if (taken) throw new TypeError(`two services have the name ${taken}`);
    Object.assign(services, created.services);
    host.attach(created.jobs, created.hooks);
  }
  const secretRotation = new SecretRotation({ ...host.core, ...services }, allSecrets as readonly Secret[]);
  return { ...host.chat, ...services, secretRotation } as Chat;
}
