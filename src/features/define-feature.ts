import type { Core, FeatureHooks } from '../chat/chat-host.js';
import type { AnyTable } from '../chat/tables/table.js';
import type { Background } from '../chat/tasks/background.js';
import type { ExportPart } from '../export-format/export-part.js';
import type { Endpoint } from '../rpc/http/endpoint.js';
import type { Route, Uses } from '../rpc/route.js';
import type { Secret } from './secrets/secret.js';

/** A feature on one node. */
export type Created<Services> = {
  /** They become members of `Chat`, and of the `parts` of features that need this one. */
  readonly services: Services;
  /** The chat starts them, passes them every commit, and closes them. */
  readonly jobs?: readonly (Background | undefined)[];
  readonly hooks?: Partial<FeatureHooks>;
};

/** All that the rest of the program knows about a feature (docs/development/features.md). */
export type Feature<Needs extends readonly AnyFeature[], Options, Services> = {
  /** They are created first. The feature may import from them, and from what they need. */
  readonly needs?: Needs;
  readonly tables?: Readonly<Record<string, AnyTable>>;
  readonly routes?: readonly Route[];
  /** Its paths on the web port, besides the methods of the API. */
  readonly endpoints?: readonly Endpoint[];
  /** Its tokens, links and keys, for `restore` and `admin rotate-secrets`. */
  readonly secrets?: readonly Secret<NoInfer<Core & ServicesOf<Needs[number]> & Services>>[];
  /** What it writes to the audit log: the meaning of each action, by its name. */
  readonly auditActions?: Readonly<Record<string, string>>;
  /** What it adds to an export. */
  readonly exportLines?: readonly ExportPart[];
  /** Does no I/O. `options`: the feature's own among those of `createChat`. */
  create(parts: Core & ServicesOf<Needs[number]>, options: Options): Created<Services>;
};

export type AnyFeature = Omit<Feature<[], never, object>, 'needs' | 'secrets' | 'create'> & {
  readonly secrets?: readonly Secret<never>[];
  readonly needs?: readonly AnyFeature[];
  create(parts: never, options: never): Created<object>;
};

type Intersection<Union> = (Union extends unknown ? (one: Union) => void : never) extends (
  all: infer All,
) => void
  ? All
  : never;

/** `F`: a union of features. */
export type ServicesOf<F extends AnyFeature> = Intersection<ReturnType<F['create']>['services']>;
export type OptionsOf<F extends AnyFeature> = Intersection<Parameters<F['create']>[1]>;

type UsedBy<R> = R extends Uses<infer Services> ? (unknown extends Services ? never : Services) : never;

/** The compiler checks that the feature, or one that it needs, has every service that its routes and endpoints use. */
export function defineFeature<
  Services extends Omit<Intersection<UsedBy<R | E>>, keyof ServicesOf<Needs[number]>>,
  R extends Route,
  E extends Endpoint,
  Options = object,
  const Needs extends readonly AnyFeature[] = [],
>(
  feature: Feature<Needs, Options, Services> & {
    readonly routes?: readonly R[];
    readonly endpoints?: readonly E[];
  },
): Feature<Needs, Options, Services> {
  return feature;
}
