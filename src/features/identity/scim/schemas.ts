import { Schemas } from 'scimmy';
import { scimLimits } from './limits.js';
import { isObject, type Attributes } from './resources.js';
import { ScimError } from './scim-error.js';

/** As in RFC 7643, section 7. */
export type Attribute = {
  readonly name: string;
  readonly type: string;
  readonly multiValued?: boolean;
  readonly required?: boolean;
  readonly subAttributes?: readonly Attribute[];
};

export type Schema = {
  readonly id: string;
  readonly name: string;
  readonly attributes: readonly Attribute[];
};

export type ResourceType = {
  readonly name: 'User' | 'Group';
  readonly schema: Schema;
  readonly extensions: readonly Schema[];
  /** What a client can write. An extension is a complex attribute whose name is its URN. */
  readonly attributes: readonly Attribute[];
};

/** Accepted and dropped, like unknown attributes. So SCIM sets no password and makes nobody an admin. */
const ignored = ['password', 'roles', 'entitlements', 'groups', 'x509Certificates', 'photos', 'ims'];

function schemaOf({ definition }: { readonly definition: { describe(): unknown } }): Schema {
  const schema = JSON.parse(JSON.stringify(definition.describe())) as Schema;
  return { ...schema, attributes: schema.attributes.filter(({ name }) => !ignored.includes(name)) };
}

function resourceType(name: ResourceType['name'], schema: Schema, ...extensions: Schema[]): ResourceType {
  const nested = extensions.map(({ id, attributes }) => ({
    name: id,
    type: 'complex',
    subAttributes: attributes,
  }));
  const attributes = [{ name: 'externalId', type: 'string' }, ...schema.attributes, ...nested];
  return { name, schema, extensions, attributes };
}

export const userType = resourceType('User', schemaOf(Schemas.User), schemaOf(Schemas.EnterpriseUser));
export const groupType = resourceType('Group', schemaOf(Schemas.Group));

/** Names ignore case. */
export function findAttribute(among: readonly Attribute[] | undefined, name: string): Attribute | undefined {
  return among?.find((one) => one.name.toLowerCase() === name.toLowerCase());
}

/** A member of a request's object, whatever the case of its name. */
export function memberOf(object: Attributes, name: string): unknown {
  return Object.entries(object).find(([key]) => key.toLowerCase() === name.toLowerCase())?.[1];
}

/** The attributes along a path such as `name.givenName`, which may begin with a URN. Undefined: not one of ours. */
export function resolvePath(type: ResourceType, path: string): readonly Attribute[] | undefined {
  const urn = [type.schema, ...type.extensions].find(({ id }) =>
    path.toLowerCase().startsWith(id.toLowerCase()),
  );
  const rest = urn ? path.slice(urn.id.length).replace(/^[:.]/, '') : path;
  const names = rest === '' ? [] : rest.split('.');
  if (urn && urn !== type.schema) return follow(type.attributes, [urn.id, ...names]);
  // Entra writes `manager` without its extension.
  const ways = [names, ...type.extensions.map(({ id }) => [id, ...names])];
  return names.length === 0 ? undefined : ways.map((way) => follow(type.attributes, way)).find(Boolean);
}

function follow(attributes: readonly Attribute[], names: readonly string[]): Attribute[] | undefined {
  const chain: Attribute[] = [];
  for (const name of names) {
    const next = findAttribute(chain.length === 0 ? attributes : chain.at(-1)?.subAttributes, name);
    if (!next) return undefined;
    chain.push(next);
  }
  return chain;
}

/** The known attributes of a whole resource, with their proper names and types. Throws ScimError. */
export function cleanResource(type: ResourceType, given: Attributes): Attributes {
  const clean = cleanValue({ name: type.name, type: 'complex', subAttributes: type.attributes }, given);
  const resource = isObject(clean) ? clean : {};
  for (const { name, required } of type.attributes) {
    const value = resource[name];
    if (required && (typeof value !== 'string' || value.trim() === ''))
      throw new ScimError('invalidValue', `${name} is required.`);
  }
  return resource;
}

/** Undefined for null and for empty values, which all mean "not set". Throws ScimError. */
export function cleanValue(attribute: Attribute, given: unknown): unknown {
  if (!attribute.multiValued) {
    // Entra wraps a manager in a list.
    return cleanSingle(attribute, Array.isArray(given) && given.length <= 1 ? given[0] : given);
  }
  const values = [given].flat().flatMap((one) => cleanSingle(attribute, one) ?? []);
  if (attribute.name !== 'members' && values.length > scimLimits.values)
    throw new ScimError('invalidValue', `${attribute.name} can have up to ${scimLimits.values} values.`);
  return values.length > 0 ? values : undefined;
}

function cleanSingle({ name, type, subAttributes }: Attribute, given: unknown): unknown {
  if (given === null || given === undefined || given === '') return undefined;
  if (type === 'boolean') {
    // Entra sends "True" and "False".
    const word = typeof given === 'string' || typeof given === 'boolean' ? String(given).toLowerCase() : '';
    if (word !== 'true' && word !== 'false')
      throw new ScimError('invalidValue', `${name} must be true or false.`);
    return word === 'true';
  }
  if (type === 'complex') {
    // Entra sends a manager as a bare id.
    const object =
      typeof given === 'string' && findAttribute(subAttributes, 'value') ? { value: given } : given;
    if (!isObject(object)) throw new ScimError('invalidValue', `${name} must be an object.`);
    const entries = Object.entries(object).flatMap(([key, value]) => {
      const sub = findAttribute(subAttributes, key);
      const clean = sub && cleanValue(sub, value);
      return sub && clean !== undefined ? [[sub.name, clean] as const] : [];
    });
    return entries.length > 0 ? Object.fromEntries(entries) : undefined;
  }
  const text = typeof given === 'number' ? String(given) : given;
  if (typeof text !== 'string' || text.length > scimLimits.textLength || !text.isWellFormed())
    throw new ScimError(
      'invalidValue',
      `${name} must be a string of up to ${scimLimits.textLength} characters.`,
    );
  return text;
}
