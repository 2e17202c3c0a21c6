// SCIM's endpoints (RFC 7644). This module and the libraries behind it are loaded with the first request.
import { isoTime } from '../../../chat/context/iso-time.js';
import { countJson } from '../../../platform/text/count-json.js';
import { resourceTypes, schemas, serviceProviderConfig } from './discovery.js';
import { ResourceFilter } from './filter.js';
import { scimLimits } from './limits.js';
import { deactivates, parsePatch } from './patch.js';
import {
  isObject,
  type Attributes,
  type Collection,
  type GroupAttributes,
  type Resource,
  type UserAttributes,
} from './resources.js';
import { cleanResource, groupType, memberOf, resolvePath, userType, type ResourceType } from './schemas.js';
import { ScimError } from './scim-error.js';

export type ScimRequest = {
  readonly method: string;
  /** The URL of /scim/v2. */
  readonly base: string;
  /** The rest of the URL, with its query. */
  readonly target: string;
  readonly body: string;
};

export type ScimResponse = {
  readonly status: number;
  readonly body?: Attributes;
  readonly location?: string;
};

type Collections = {
  readonly users: Collection<UserAttributes>;
  readonly groups: Collection<GroupAttributes>;
};

/** Throws ScimError, and the errors of the store. */
export async function respond({ users, groups }: Collections, request: ScimRequest): Promise<ScimResponse> {
  const [path = '', query] = request.target.split(/\?(.*)/s);
  const [endpoint = '', id, ...more] = path.split('/').filter(Boolean).map(decodeSegment);
  const parameters = Object.fromEntries(new URLSearchParams(query));
  const name = more.length > 0 ? '' : endpoint.toLowerCase();
  if (name === 'users') return new Endpoint(userType, users, request).respond(id, parameters);
  if (name === 'groups') return new Endpoint(groupType, groups, request).respond(id, parameters);
  if (name === 'bulk' || name === 'me' || name === '.search')
    throw new ScimError(501, "This endpoint isn't supported.");
  const { method, base } = request;
  const all = name === 'schemas' ? schemas(base) : name === 'resourcetypes' ? resourceTypes(base) : undefined;
  if (!all && name !== 'serviceproviderconfig')
    throw new ScimError(404, 'There is no such endpoint. Try /Users.');
  if (method !== 'GET') throw new ScimError(405, 'Use GET.');
  if (!all) return { status: 200, body: serviceProviderConfig(base) };
  const body = id === undefined ? listResponse(all, all.length, 1) : all.find((one) => one.id === id);
  if (!body) throw new ScimError(404, 'There is no such resource.');
  return { status: 200, body };
}

class Endpoint<A extends Attributes> {
  constructor(
    private readonly type: ResourceType,
    private readonly collection: Collection<A>,
    private readonly request: ScimRequest,
  ) {}

  async respond(id: string | undefined, parameters: Attributes): Promise<ScimResponse> {
    const { type, collection } = this;
    const { method } = this.request;
    const show = (resource: Resource) => this.selector(parameters)(resource);
    if (id === undefined && method === 'GET') return this.list(parameters);
    if (id === '.search' && method === 'POST') return this.list(this.body());
    if (id === undefined && method === 'POST') {
      const created = await collection.create(cleanResource(type, this.body()) as A);
      return { status: 201, body: show(created), location: this.locationOf(created.id) };
    }
    if (id !== undefined && method === 'GET') return { status: 200, body: show(await collection.get(id)) };
    if (id !== undefined && (method === 'PUT' || method === 'PATCH')) {
      const body = this.body();
      // First, so that a problem with another attribute can't keep a leaver in.
      if (deactivates(type, body)) await collection.deactivate?.(id);
      const change = method === 'PUT' ? () => cleanResource(type, body) : parsePatch(type, body);
      return { status: 200, body: show(await collection.update(id, (stored) => change(stored) as A)) };
    }
    if (id === undefined || method !== 'DELETE')
      throw new ScimError(405, "This endpoint doesn't support this method.");
    await collection.delete(id);
    return { status: 204 };
  }

  private async list(parameters: Attributes): Promise<ScimResponse> {
    const start = Math.max(1, integerIn(parameters, 'startIndex') ?? 1);
    const count = Math.min(Math.max(0, integerIn(parameters, 'count') ?? 100), scimLimits.page);
    const text = memberOf(parameters, 'filter') ?? '';
    if (typeof text !== 'string') throw new ScimError('invalidFilter', 'filter must be a string.');
    const { total, items } =
      text === '' ? await this.collection.page(start - 1, count) : await this.search(text, start - 1, count);
    const shown = items.map(this.selector(parameters));
    return { status: 200, body: listResponse(shown, total, start) };
  }

  private async search(text: string, offset: number, count: number) {
    const filter = new ResourceFilter(this.type, text);
    const candidates = await this.collection.candidates(filter.lookups(this.collection.indexed));
    const found = candidates.filter((one) => filter.matches(this.describe(one)));
    return { total: found.length, items: found.slice(offset, offset + count) };
  }

  private body(): Attributes {
    if (countJson(this.request.body).values > scimLimits.bodyValues)
      throw new ScimError(413, `The body can have up to ${scimLimits.bodyValues} values.`);
    let body: unknown;
    try {
      body = JSON.parse(this.request.body.replace(/^\ufeff/, ''));
    } catch {
      // Refused below.
    }
    if (!isObject(body)) throw new ScimError('invalidSyntax', 'The body must be a JSON object.');
    return body;
  }

  private describe({ id, attributes, createTime, updateTime }: Resource): Attributes {
    const { name, schema, extensions } = this.type;
    const times = { created: isoTime(createTime), lastModified: isoTime(updateTime) };
    return {
      schemas: [schema.id, ...extensions.map((one) => one.id).filter((urn) => urn in attributes)],
      id,
      ...attributes,
      meta: { resourceType: name, ...times, location: this.locationOf(id) },
    };
  }

  private locationOf(id: string): string {
    return `${this.request.base}/${this.type.name}s/${id}`;
  }

  /** Returns a function that describes a resource, and applies `attributes` and `excludedAttributes`. */
  private selector(parameters: Attributes): (resource: Resource) => Attributes {
    const [wanted, excluded] = ['attributes', 'excludedAttributes'].map((name) => {
      const text = [memberOf(parameters, name)]
        .flat()
        .filter((one) => typeof one === 'string')
        .join(',');
      if (text.length > scimLimits.filterLength) throw new ScimError('invalidValue', `${name} is too long.`);
      const paths = text
        .split(',')
        .map((path) => path.trim())
        .filter(Boolean);
      if (paths.length > scimLimits.paths) throw new ScimError('invalidValue', `${name} is too long.`);
      return paths.map((path) => resolvePath(this.type, path)?.map((one) => one.name) ?? path.split('.'));
    }) as [string[][], string[][]];
    return (resource) => {
      const all = this.describe(resource);
      const chosen = wanted.length > 0 ? project(all, wanted, true) : project(all, excluded, false);
      return { schemas: all.schemas, id: all.id, ...(chosen as Attributes) };
    };
  }
}

/** Keeps only these paths, or everything else. */
function project(value: unknown, paths: readonly (readonly string[])[], keeps: boolean): unknown {
  if (Array.isArray(value)) return value.map((one) => project(one, paths, keeps));
  if (!isObject(value)) return value;
  const entries = Object.entries(value).flatMap(([key, one]): [string, unknown][] => {
    const below = paths.filter(([first]) => first === key).map(([, ...rest]) => rest);
    const isWhole = below.some((rest) => rest.length === 0);
    if (below.length > 0 && !isWhole) return [[key, project(one, below, keeps)]];
    return isWhole === keeps ? [[key, one]] : [];
  });
  return Object.fromEntries(entries);
}

function listResponse(
  resources: readonly Attributes[],
  totalResults: number,
  startIndex: number,
): Attributes {
  const counts = { totalResults, startIndex, itemsPerPage: resources.length };
  return { schemas: ['urn:ietf:params:scim:api:messages:2.0:ListResponse'], ...counts, Resources: resources };
}

function integerIn(parameters: Attributes, name: string): number | undefined {
  const given = memberOf(parameters, name) ?? '';
  if (given === '') return undefined;
  const number = typeof given === 'string' || typeof given === 'number' ? Number(given) : NaN;
  if (!Number.isSafeInteger(number)) throw new ScimError('invalidValue', `${name} must be an integer.`);
  return number;
}

function decodeSegment(segment: string): string {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}
