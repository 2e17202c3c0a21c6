import type { Chat } from '../../../src/features/create-chat.js';
import { respond } from '../../../src/features/identity/scim/protocol.js';
import { ScimError } from '../../../src/features/identity/scim/scim-error.js';

export const userSchema = 'urn:ietf:params:scim:schemas:core:2.0:User';
export const enterprise = 'urn:ietf:params:scim:schemas:extension:enterprise:2.0:User';

type Resource = Record<string, unknown> & { readonly id: string };
type Body = Resource & { readonly Resources: readonly Resource[]; readonly totalResults: number };

/** Sends an identity provider's requests to a node, without HTTP. A refusal has `status` and `scimType`. */
export function scimProvider({ scim }: Chat) {
  const send = async (
    method: string,
    target: string,
    given?: unknown,
  ): Promise<{ status: number; body: Body }> => {
    const request = {
      method,
      target,
      base: 'https://chat.example/scim/v2',
      body: JSON.stringify(given ?? null),
    };
    try {
      const { status, body } = await respond(scim, request);
      return { status, body: JSON.parse(JSON.stringify(body ?? {})) as Body };
    } catch (error) {
      if (!(error instanceof ScimError)) throw error;
      return {
        status: error.status,
        body: { scimType: error.scimType, detail: error.message } as unknown as Body,
      };
    }
  };
  const create = async (endpoint: string, resource: object) => {
    const { status, body } = await send('POST', endpoint, resource);
    if (status !== 201) throw new Error(`${status} ${JSON.stringify(body)}`);
    return body.id;
  };
  return {
    send,
    addUser: async (userName: string, more: object = {}) =>
      create('/Users', { schemas: [userSchema], userName, ...more }),
    addGroup: async (displayName: string, ...ids: string[]) =>
      create('/Groups', { displayName, members: ids.map((value) => ({ value })) }),
    patch: async (target: string, ...Operations: object[]) =>
      send('PATCH', target, { schemas: ['urn:ietf:params:scim:api:messages:2.0:PatchOp'], Operations }),
    /** The ids of the matches, or the kind of refusal. */
    find: async (endpoint: string, filter: string) => {
      const { status, body } = await send('GET', `${endpoint}?filter=${encodeURIComponent(filter)}`);
      return status === 200 ? body.Resources.map(({ id }) => id) : body.scimType;
    },
  };
}
