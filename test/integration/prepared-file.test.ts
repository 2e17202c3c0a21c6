import { toBinary } from '@bufbuild/protobuf';
import type { DescFile } from '@bufbuild/protobuf';
import { FileDescriptorProtoSchema } from '@bufbuild/protobuf/wkt';
import { expect, it } from 'vitest';
import { preparedJson } from '../../scripts/prepare-descriptors.js';
import { file_etcdserverpb_rpc } from '../../src/cluster/etcd-client/api/etcdserverpb/rpc_pb.js';
import { nodeRoutes, routes } from '../../src/server/routes/routes.js';
import { preparedFile } from '../../src/wire/prepared-file.js';

/** Own values, and those of fields that are not set. */
function contentOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(contentOf);
  if (typeof value !== 'object' || value === null) return value;
  const own = Object.entries(value).map(([name, one]) => [name, contentOf(one)]);
  return { own: Object.fromEntries(own) as unknown, unset: { ...(Object.getPrototypeOf(value) as object) } };
}

it('describes the files of the API exactly as generated code does', () => {
  const files = new Set<DescFile>();
  const add = (file: DescFile) => {
    file.dependencies.forEach(add);
    files.add(file);
  };
  add(file_etcdserverpb_rpc);
  for (const { method } of [...routes, ...nodeRoutes]) add(method.parent.file);
  expect(files.size).toBeGreaterThan(10);
  for (const file of files) {
    const prepared = preparedFile(preparedJson(file), file.dependencies);
    expect(contentOf(prepared.proto)).toEqual(contentOf(file.proto));
    const [bytes, expected] = [prepared, file].map(({ proto }) => toBinary(FileDescriptorProtoSchema, proto));
    expect(bytes).toEqual(expected);
  }
});
