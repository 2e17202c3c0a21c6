// Converts the types of ContactService, for the server and its clients.
import { timestampMs } from '@bufbuild/protobuf/wkt';
import * as api from '../api/holdfast/v1/contact_pb.js';
import {
  defaultPagingSettings,
  pagingSettingNames,
  type ContactMethod,
  type Contacts,
  type PagingSettings,
  type PagingStatus,
  type ProviderStatus,
} from '../model/content/contact-methods.js';
import { decodePlain } from './decode-plain.js';
import { namesOf } from './enum-names.js';
import { resultNames } from './urgent-timeline.js';

export const contactKindNames = namesOf(api.ContactKindSchema);

const contactStates = namesOf(api.ContactStateSchema);

const providerStates = namesOf(api.ProviderStateSchema);

/** Leaves out the kinds that this version doesn't know. */
export function decodeContacts(contacts: api.Contacts): Contacts {
  return decodePlain(api.ContactsSchema, contacts, {
    methods: (methods) => methods.flatMap((method) => decodeMethod(method) ?? []),
  });
}

function decodeMethod(method: api.ContactMethod): ContactMethod | undefined {
  const { id, address, delaySeconds, lastTest } = method;
  const kind = contactKindNames.nameOf(method.kind);
  const state = contactStates.nameOf(method.state) ?? 'broken';
  const providerState = providerStates.nameOf(method.providerState) ?? 'failing';
  const result = lastTest && resultNames.nameOf(lastTest.result);
  const test = result &&
    lastTest.time && { time: timestampMs(lastTest.time), result, acknowledged: lastTest.acknowledged };
  return kind && { id, kind, address, delaySeconds, state, providerState, ...(test && { lastTest: test }) };
}

export function encodePagingStatus({ settings, providers }: PagingStatus) {
  return {
    settings,
    providers: providers.map(({ lastError, ...provider }) => ({
      ...provider,
      lastError: lastError?.text,
      lastErrorTime: lastError?.time,
    })),
  };
}

export function decodePagingStatus({ settings, providers }: api.GetPagingResponse): PagingStatus {
  const values = pagingSettingNames.map((name) => [name, settings?.[name] ?? defaultPagingSettings[name]]);
  return {
    settings: Object.fromEntries(values) as PagingSettings,
    providers: providers.flatMap((provider): ProviderStatus[] => {
      const { callsBack, peopleCount, sentCount, lastError: text, lastErrorTime } = provider;
      const kind = contactKindNames.nameOf(provider.kind);
      const state = providerStates.nameOf(provider.state) ?? 'failing';
      const error = lastErrorTime && { lastError: { text, time: timestampMs(lastErrorTime) } };
      return kind ? [{ kind, state, callsBack, peopleCount, sentCount, ...error }] : [];
    }),
  };
}
