import { readFileSync } from 'node:fs';
import { z } from 'zod';

type Schema = z.core.JSONSchema.JSONSchema;
type Body = { readonly content: { readonly 'application/json': { readonly schema: Schema } } };
type Operation = {
  readonly description?: string;
  readonly security?: readonly object[];
  readonly 'x-bot-scopes'?: readonly string[];
  readonly requestBody: Body;
  readonly responses: { readonly 200: Body };
};

/** The published description, with references where Zod looks for them, and objects closed to undescribed fields. */
export const openApi = JSON.parse(
  readFileSync('docs/api/openapi.json', 'utf8')
    .replaceAll('#/components/schemas/', '#/$defs/')
    .replaceAll('"properties":', '"additionalProperties":false,"properties":'),
) as {
  readonly info: { readonly description: string };
  readonly paths: Readonly<Record<string, { readonly post: Operation }>>;
  readonly components: {
    readonly schemas: Record<string, Schema>;
    readonly responses: { readonly Error: Body };
  };
};

/** `method`: such as `SessionService/Login`. */
export function operationOf(method: string): Operation {
  const path = openApi.paths[`/holdfast.v1.${method}`];
  if (!path) throw new Error(`${method} is not described: run npm run docs`);
  return path.post;
}

/** Where a value departs from the description of a body. */
export function violations({ content }: Body, value: unknown): readonly object[] {
  const schema = z.fromJSONSchema({
    ...content['application/json'].schema,
    $defs: openApi.components.schemas,
  });
  return schema.safeParse(value).error?.issues ?? [];
}
