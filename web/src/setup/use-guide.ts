import { AdminClient } from '../../../src/client/rpc/admin-client.js';
import type { ServiceSettings, ServiceSetup, SetupChange } from '../../../src/client/types.js';
import { useAdmin } from '../admin/use-admin.js';
import { setServiceInfo } from '../session/service-info.js';
import { useLiveList, type ListSource } from '../session/use-live-list.js';

export type Registration = Exclude<ServiceSettings['registration'], 'local'>;

/** The workspace as the guided setup sees it. `registration`: missing once the guided setup is over. */
export type GuideState = ServiceSetup & { readonly registration?: ServiceSettings['registration'] };

export type Guide = {
  /** Undefined until it is known. */
  readonly state: GuideState | undefined;
  /** Why the state is missing. Empty while it is being loaded. */
  readonly problem: string;
  /** Servers send no events about changes on other devices. */
  readonly reload: () => void;
  /** Throws ClientError. */
  readonly save: (change: SetupChange, registration?: Registration) => Promise<void>;
};

const source: ListSource<GuideState> = {
  async load(client, signal) {
    const admin = AdminClient.of(client);
    const setup = await admin.setup({ signal });
    if (!setup.completedSteps) return [setup];
    return [{ ...setup, registration: (await admin.settings({ signal })).registration }];
  },
  changed: () => false,
  isShared: true,
};

/** The progress of the guided setup, which is stored on the server. Only for owners. */
export function useGuide(): Guide {
  const admin = useAdmin();
  const { items, problem, list } = useLiveList(source);
  const state = items?.[0];
  return {
    state,
    problem,
    reload: () => void list?.load().catch(() => undefined),
    async save(change, chosen) {
      if (chosen) await admin.updateSettings({ registration: chosen });
      const setup = await admin.updateSetup(change);
      const registration = chosen ?? state?.registration;
      setServiceInfo(setup);
      list?.set([{ ...setup, ...(registration && { registration }) }]);
    },
  };
}
