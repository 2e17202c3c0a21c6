import { PagingProviderService, type PagingProvider } from '../../../api/holdfast/v1/paging_provider_pb.js';
import { ChatError } from '../../../chat/errors/chat-error.js';
import type { ProviderName } from '../../../model/content/provider-setup.js';
import { admin, provenAdmin } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { decodeProviderSettings, pagingProviderNames } from '../../../wire/provider-setup.js';
import type { ProviderStore } from './provider-store.js';
import { contactReasons } from './reasons.js';

const { method } = PagingProviderService;

export const providerRoutes: Routes<{ readonly providerStore: ProviderStore }> = [
  unary(method.listPagingProviders, 'read', admin, async (call, _, actor) => {
    return { providers: await call.chat.providerStore.list(actor) };
  }),

  // It waits for the provider's check.
  unary(method.setPagingProvider, 'long', provenAdmin, async (call, request, actor) => {
    const settings = decodeProviderSettings(request.settings ?? {});
    await call.chat.providerStore.set(actor, nameOf(request.provider), settings, request.secret);
    return {};
  }),

  unary(method.removePagingProvider, 'change', provenAdmin, async (call, { provider }, actor) => {
    await call.chat.providerStore.remove(actor, nameOf(provider));
    return {};
  }),
];

function nameOf(provider: PagingProvider): ProviderName {
  const name = pagingProviderNames.nameOf(provider);
  if (!name) throw new ChatError(contactReasons.PAGING_PROVIDER_INVALID);
  return name;
}
