import type { Layout } from './layout.js';

/** What everybody can know about a service, also before logging in. */
export type ServiceInfo = {
  readonly name?: string;
  /** For people who have not chosen one. */
  readonly defaultLayout: Layout;
};

/** A group that every new member joins. */
export type DefaultGroup = {
  readonly id: string;
  readonly title: string;
  /** Without '#'; '': none. */
  readonly handle: string;
  /** False while newcomers don't join: the group is archived, or whoever chose it no longer owns it. */
  readonly effective: boolean;
};

export type ServiceSetup = ServiceInfo & { readonly defaultGroups: readonly DefaultGroup[] };

/** What is missing stays as it is. */
export type SetupChange = {
  /** '' removes the name. */
  readonly name?: string | undefined;
  readonly defaultLayout?: Layout | undefined;
  /** Ids, or handles with '#'. */
  readonly defaultGroups?: readonly string[] | undefined;
};
