import { PagingProviderSchema } from '../api/holdfast/v1/paging_provider_pb.js';
import type { ProviderSettings } from '../model/content/provider-setup.js';
import { namesOf } from './enum-names.js';

export const pagingProviderNames = namesOf(PagingProviderSchema);

export function decodeProviderSettings({
  url = '',
  account = '',
  sender = '',
  sms = false,
  voice = false,
}: Partial<ProviderSettings>): ProviderSettings {
  return { url, account, sender, sms, voice };
}
