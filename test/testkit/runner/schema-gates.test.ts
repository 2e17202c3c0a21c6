import { expect, it } from 'vitest';
import { gateErrorsIn } from '../../../scripts/schema-gates.js';
import { oldestServedSchema } from '../../../src/chat/store-access/schema.js';

it.each([
  'defineTable({ key, record, sinceSchema: N });',
  'const sinceSchema = N;',
  'if (await hasSchema(this.context.store, N)) write();',
  'await requireSchema(\n  store,\n  N,\n  options,\n);',
  'const kindsSchema = N; await requireSchema(store, kindsSchema);',
  'if ((await readSchema(store)) >= N) write();',
  'const isOld = (await readClusterSchema(client, true)) < N;',
  'export const firstSchemaWith = { later: 10, folders: N } as const;',
])('rejects a gate for the oldest served schema or lower, and allows one for the next: %s', (source) => {
  const errors = (schema: number) => gateErrorsIn('a.ts', `\n${source.replace('N', String(schema))}`);
  for (const schema of [3, oldestServedSchema])
    expect(errors(schema)).toEqual([expect.stringContaining(`a.ts:2 has a gate for schema ${schema}.`)]);
  expect(errors(oldestServedSchema + 1)).toEqual([]);
});

it.each(['return header.schema >= 7;', 'await requireSchema(store, firstSchemaWith.folders);'])(
  'allows %s',
  (source) => expect(gateErrorsIn('a.ts', source)).toEqual([]),
);
