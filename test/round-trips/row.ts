import type { Fixture } from './fixture.js';
import type { MethodName, RequestOf } from './route-client.js';

/** Makes the request, after any calls that have to come before it. */
type Prepare<Name extends MethodName> = (fixture: Fixture) => RequestOf<Name> | Promise<RequestOf<Name>>;

/**
 * Maximum of sequential quorum operations. Warm: the node has just served the caller in these conversations.
 * Cold: the node has just started.
 */
type Depth = readonly [warm: number, cold: number];

export type Row = {
  readonly method: MethodName;
  readonly title: string;
  /** Undefined for a read-only call. */
  readonly depth: Depth | undefined;
  readonly prepare: (fixture: Fixture) => unknown;
};

/** A method, and after a colon what distinguishes its rows. */
type Title<Name extends MethodName> = Name | `${Name}: ${string}`;

/** A call that makes at most one quorum read, and no commit. */
export function reads<Name extends MethodName>(title: Title<Name>, prepare?: Prepare<NoInfer<Name>>): Row {
  return { method: title.split(':')[0] as Name, title, depth: undefined, prepare: prepare ?? (() => ({})) };
}

/** A call that commits. */
export function writes<Name extends MethodName>(
  title: Title<Name>,
  depth: Depth,
  prepare?: Prepare<NoInfer<Name>>,
): Row {
  return { ...reads(title, prepare), depth };
}
