// PATCH (RFC 7644, section 3.5.2), as Okta and Entra send it. Only names from the schemas become keys of objects.
import { maxTeamMembers } from '../../../model/teams.js';
import { ResourceFilter } from './filter.js';
import { scimLimits } from './limits.js';
import { isObject, type Attributes } from './resources.js';
import {
  cleanResource,
  cleanValue,
  memberOf,
  resolvePath,
  type Attribute,
  type ResourceType,
} from './schemas.js';
import { ScimError, groupTooLarge } from './scim-error.js';

type Operation = {
  readonly op: 'add' | 'replace' | 'remove';
  readonly chain: readonly Attribute[];
  /** Selects among the values of the chain's multi-valued attribute. */
  readonly filter: ResourceFilter | undefined;
  readonly value: unknown;
};

/** Returns a function that applies the request to a resource. Both throw ScimError. */
export function parsePatch(type: ResourceType, body: Attributes): (stored: Attributes) => Attributes {
  const given = memberOf(body, 'Operations');
  const tooMany = () =>
    new ScimError(
      'invalidSyntax',
      `Operations must list 1 to ${scimLimits.operations} operations. Each condition of a filter counts as one.`,
    );
  if (!Array.isArray(given) || given.length === 0 || given.length > scimLimits.operations) throw tooMany();
  const operations: Operation[] = [];
  let size = 0;
  for (const one of given) {
    for (const operation of parseOperation(type, one)) {
      // Each condition is tested on every member of a group.
      size += operation.filter?.size ?? 1;
      if (size > scimLimits.operations) throw tooMany();
      operations.push(operation);
    }
  }
  return (stored) => {
    const resource = structuredClone(stored);
    for (const operation of operations) apply(resource, operation.chain, operation);
    return cleanResource(type, resource);
  };
}

/** Whether the body of a PUT or PATCH sets `active` to false, whatever else is wrong with it. Never throws. */
export function deactivates(type: ResourceType, body: Attributes): boolean {
  const operations = [memberOf(body, 'Operations') ?? { value: body }].flat().filter(isObject);
  const changes = operations.flatMap((one): [unknown, unknown][] => {
    const [path, value] = [memberOf(one, 'path'), memberOf(one, 'value')];
    return !path && isObject(value) ? Object.entries(value) : [[path, value]];
  });
  const [, value] =
    changes.findLast(
      ([path]) => typeof path === 'string' && resolvePath(type, path)?.[0]?.name === 'active',
    ) ?? [];
  return value === false || (typeof value === 'string' && value.toLowerCase() === 'false');
}

function* parseOperation(type: ResourceType, given: unknown): Generator<Operation> {
  const [word, path, value] = ['op', 'path', 'value'].map((name) =>
    isObject(given) ? memberOf(given, name) : undefined,
  );
  const op = typeof word === 'string' ? word.toLowerCase() : '';
  if (op !== 'add' && op !== 'replace' && op !== 'remove')
    throw new ScimError('invalidSyntax', 'op must be add, replace or remove.');
  if (op !== 'remove' && value === undefined) throw new ScimError('invalidValue', `${op} needs a value.`);
  const hasPath = path !== undefined && path !== null && path !== '';
  if (!hasPath && op === 'remove') throw new ScimError('noTarget', 'remove needs a path.');
  if (!hasPath && !isObject(value))
    throw new ScimError('invalidValue', 'Without a path, value must be an object.');
  // Without a path, Entra uses whole paths as keys.
  const targets: [unknown, unknown][] = hasPath ? [[path, value]] : Object.entries(value as Attributes);
  for (const [where, what] of targets) {
    const target = parsePath(type, where);
    if (target) yield { op, value: what, ...target };
  }
}

/** Undefined for an attribute that is not stored. */
function parsePath(type: ResourceType, path: unknown): Pick<Operation, 'chain' | 'filter'> | undefined {
  const isShort = typeof path === 'string' && path.length <= scimLimits.filterLength;
  const [, name, condition, sub = ''] =
    /^([^[\]\s]+)(?:\[(.+)\](\.[\w$-]+)?)?$/s.exec(isShort ? path : '') ?? [];
  if (name === undefined)
    throw new ScimError('invalidPath', "A path isn't valid. An example is: name.givenName");
  const chain = resolvePath(type, name + sub);
  if (!chain || condition === undefined) return chain && { chain, filter: undefined };
  const list = chain.at(sub === '' ? -1 : -2);
  if (!list?.multiValued)
    throw new ScimError('invalidPath', 'Only a multi-valued attribute can have a filter.');
  return { chain, filter: new ResourceFilter(type, condition, list.name) };
}

function apply(parent: Attributes, [attribute, ...rest]: readonly Attribute[], operation: Operation): void {
  if (!attribute) return;
  const { name, multiValued, subAttributes } = attribute;
  const { op, value } = operation;
  if (multiValued) {
    const values = applyToList((parent[name] ?? []) as Attributes[], attribute, rest, operation);
    // Refuses a list that has grown too long before the next operation has to search it.
    parent[name] = name === 'members' ? values : cleanValue(attribute, values);
  } else if (rest.length > 0) apply((parent[name] ??= {}) as Attributes, rest, operation);
  else {
    const clean = op === 'remove' ? undefined : cleanValue(attribute, value);
    parent[name] = subAttributes && isObject(clean) ? { ...(parent[name] as Attributes), ...clean } : clean;
  }
}

function applyToList(
  values: Attributes[],
  attribute: Attribute,
  rest: readonly Attribute[],
  operation: Operation,
): Attributes[] {
  const { op, filter, value } = operation;
  const given = () => (cleanValue(attribute, value) ?? []) as Attributes[];
  if (!filter && rest.length === 0) {
    if (op === 'replace') return limited(given());
    if (op === 'remove' && (value === undefined || value === null)) return [];
    // Entra names the members to remove in `value`. By the RFC, this operation would remove all of them.
    const byType = op === 'add' && attribute.name !== 'members';
    const keyOf = (one: Attributes) => JSON.stringify([one.value ?? one, byType && one.type]);
    const named = given();
    const keys = new Set(named.map(keyOf));
    const others = values.filter((one) => !keys.has(keyOf(one)));
    return op === 'add' ? limited(withOnePrimary([...others, ...named], named)) : others;
  }
  const selected = values.filter((one) => filter?.matches(one) ?? true);
  if (op === 'remove' && rest.length === 0) return values.filter((one) => !selected.includes(one));
  const added = selected.length === 0 && op !== 'remove' ? [valueFor(filter)] : [];
  const changed = [...selected, ...added];
  if (changed.length > 0) {
    // The value is cleaned only once, because it can be large.
    const fields: Attributes = rest.length > 0 ? {} : (given()[0] ?? {});
    apply(fields, rest, operation);
    for (const one of changed) Object.assign(one, fields);
  }
  return limited(withOnePrimary([...values, ...added], changed));
}

/** Entra sets `emails[type eq "work"].value` whether or not there is such an address. */
function valueFor(filter: ResourceFilter | undefined): Attributes {
  const tree = filter?.tree;
  const conditions = tree?.op === 'and' ? tree.filters : tree ? [tree] : [];
  return Object.fromEntries(
    conditions.map((one) => {
      if (one.op !== 'eq') throw new ScimError('noTarget', "No value matches the path's filter.");
      return [one.attrPath, one.compValue];
    }),
  );
}

function withOnePrimary(values: Attributes[], changed: readonly Attributes[]): Attributes[] {
  const primary = changed.findLast((one) => one.primary === true);
  return values.map((one) => (primary && one !== primary && one.primary ? { ...one, primary: false } : one));
}

/** Bounds the work of later operations. The final limits are checked on the result. */
function limited(values: Attributes[]): Attributes[] {
  if (values.length > 2 * maxTeamMembers) throw groupTooLarge();
  return values;
}
