import { SecretService } from '../../api/holdfast/internal/v1/secret_pb.js';
import { NodeHealth } from '../../api/holdfast/v1/cluster_pb.js';
import { ChatError } from '../../chat/errors/chat-error.js';
import type { ConfiguredSecrets } from '../../config/configured-secrets.js';
import { operatorOnly } from '../../rpc/auth/policies.js';
import type { RequestContext } from '../../rpc/request-context.js';
import { unary, type Routes } from '../../rpc/route.js';
import { named, type RotationReport, type SecretItem } from '../../features/secrets/secret-items.js';
import type { RotationChoices, SecretRotation } from '../../features/secrets/secret-rotation.js';
import type { NodeServer } from '../../node/routes/node-server.js';

type Services = { readonly secretRotation: SecretRotation };

type Server = NodeServer & { readonly configuredSecrets?: ConfiguredSecrets };
type Call = RequestContext<Services, Server>;

const { method } = SecretService;

export const secretRoutes: Routes<Services, Server> = [
  // No login may call this: a thief may have an owner's session, and could lock everybody else out with it.
  unary(method.rotateSecrets, 'long', operatorOnly, async (call, request, operator) => {
    const choices = { endSessions: request.endSessions, resetTwoFactor: request.resetTwoFactor };
    await call.chat.secretRotation.writeAuditLog(operator, choices);
    const { replaced, remaining } = await rotate(call, choices).catch((cause: unknown) => {
      throw call.signal?.aborted ? new ChatError('REQUEST_CANCELLED', { cause }) : cause;
    });
    return { replaced: replaced.map(encodeItem), remaining: remaining.map(encodeItem) };
  }),
];

async function rotate(call: Call, choices: RotationChoices): Promise<RotationReport> {
  // The nodes' secrets go first, because they permit writes to the store.
  const nodes = await rotateNodeSecrets(call);
  const store = await call.chat.secretRotation.run({ ...choices, signal: call.signal });
  return {
    replaced: [...nodes.replaced, ...store.replaced],
    remaining: [...nodes.remaining, ...store.remaining, ...outsideSecrets(call)],
  };
}

async function rotateNodeSecrets({ server: { cluster }, signal }: Call): Promise<RotationReport> {
  const { secrets, pki } = cluster;
  if (!secrets) return { replaced: [], remaining: [] };
  const authority = await pki?.progress();
  const isReplaced = await secrets.rotate(signal);
  const { nodes } = await cluster.status();
  const unavailable = nodes.filter(({ health }) => health !== NodeHealth.HEALTHY).map(({ id }) => id);
  const remaining: SecretItem[] = [...named('unavailable_nodes', unavailable)];
  if (!isReplaced) remaining.push({ id: 'node_secrets' });
  if (authority?.step) remaining.push({ id: 'authority_rotation' });
  else if (authority) remaining.push({ id: authority.due ? 'authority_due' : 'authority' });
  return { replaced: isReplaced ? [{ id: 'node_secrets' }] : [], remaining };
}

function outsideSecrets({ server: { acme, configuredSecrets } }: Call): SecretItem[] {
  const { certificates = [], credentials = [], hasProviders = false } = configuredSecrets ?? {};
  return [
    ...named('certificates', certificates),
    ...(acme ? [{ id: 'acme' }] : []),
    ...named('configuration', credentials),
    ...(hasProviders ? [{ id: 'refresh_tokens' }] : []),
  ];
}

function encodeItem({ id, count = 0, names = [] }: SecretItem) {
  return { id, count, names: [...names] };
}
