import { scimLimits } from './limits.js';
import type { Attributes } from './resources.js';
import { groupType, userType } from './schemas.js';

const core = 'urn:ietf:params:scim:schemas:core:2.0';
const types = [userType, groupType];

/** `base`: the URL of /scim/v2. */
export function serviceProviderConfig(base: string): Attributes {
  return {
    schemas: [`${core}:ServiceProviderConfig`],
    patch: { supported: true },
    bulk: { supported: false, maxOperations: 0, maxPayloadSize: 0 },
    filter: { supported: true, maxResults: scimLimits.page },
    changePassword: { supported: false },
    sort: { supported: false },
    etag: { supported: false },
    authenticationSchemes: [
      {
        type: 'oauthbearertoken',
        name: 'Bearer token',
        description: 'The token from "holdfast admin scim-token".',
        primary: true,
      },
    ],
    meta: { resourceType: 'ServiceProviderConfig', location: `${base}/ServiceProviderConfig` },
  };
}

export function resourceTypes(base: string): Attributes[] {
  return types.map(({ name, schema, extensions }) => ({
    schemas: [`${core}:ResourceType`],
    id: name,
    name,
    endpoint: `/${name}s`,
    schema: schema.id,
    schemaExtensions: extensions.map(({ id }) => ({ schema: id, required: false })),
    meta: { resourceType: 'ResourceType', location: `${base}/ResourceTypes/${name}` },
  }));
}

export function schemas(base: string): Attributes[] {
  return types
    .flatMap(({ schema, extensions }) => [schema, ...extensions])
    .map((schema) => ({
      ...schema,
      meta: { resourceType: 'Schema', location: `${base}/Schemas/${schema.id}` },
    }));
}
