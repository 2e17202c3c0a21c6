import { PagingProvider } from '../api/holdfast/v1/paging_provider_pb.js';
import type { ProviderName, ProviderSettings } from '../model/content/provider-setup.js';
import { Names } from './names.js';

export const pagingProviderNames = new Names<ProviderName, PagingProvider>({
  ntfy: PagingProvider.NTFY,
  pushover: PagingProvider.PUSHOVER,
  twilio: PagingProvider.TWILIO,
});

export function decodeProviderSettings({
  url = '',
  account = '',
  sender = '',
  sms = false,
  voice = false,
}: Partial<ProviderSettings>): ProviderSettings {
  return { url, account, sender, sms, voice };
}
