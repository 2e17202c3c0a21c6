import type { FileHandle } from 'node:fs/promises';

// `MDB_page_header`, `MDB_node`, `MDB_ovpage` and `MDB_db` in LMDB's file format 2 on 64-bit machines.
const headerBytes = 24;
const nodeBytes = 8;
const pageFlags = { branch: 0x01, leaf: 0x02 };
const nodeFlags = { overflow: 0x01, database: 0x02 };
/** The root of an empty tree. */
const noPage = 2n ** 64n - 1n;

/** `at`: where the `MDB_db` begins. None if its tree is empty. */
export function rootsIn(bytes: Buffer, at: number): number[] {
  const root = bytes.readBigUInt64LE(at + 40);
  return root === noPage ? [] : [Number(root)];
}

/** Whether the trees below `roots` use only the first `count` pages. Reads all of them. False also if a page is malformed. */
export async function usesOnly(
  file: FileHandle,
  { pageSize, roots }: { readonly pageSize: number; readonly roots: readonly number[] },
  count: number,
): Promise<boolean> {
  const page = Buffer.alloc(pageSize);
  const pending = [...roots];
  for (let read = 0, number = pending.pop(); number !== undefined; read += 1, number = pending.pop()) {
    // More reads than pages mean a cycle.
    if (number >= count || read >= count) return false;
    await file.read(page, 0, pageSize, number * pageSize);
    const found = referencesIn(page);
    if (!found || found.overflowEnd > count) return false;
    pending.push(...found.children);
  }
  return true;
}

/** `overflowEnd`: the number after the last page of any large value. Undefined if the page is malformed. */
function referencesIn(page: Buffer): { children: number[]; overflowEnd: number } | undefined {
  const flags = page.readUInt16LE(18);
  if ((flags & (pageFlags.branch | pageFlags.leaf)) === 0) return undefined;
  const children: number[] = [];
  let overflowEnd = 0;
  try {
    for (let pointer = 0; pointer < page.readUInt16LE(20); pointer += 2) {
      const node = headerBytes + page.readUInt16LE(headerBytes + pointer);
      const kind = page.readUInt16LE(node + 4);
      const data = node + nodeBytes + page.readUInt16LE(node + 6);
      if (flags & pageFlags.branch) children.push(page.readUIntLE(node, 6));
      else if (kind & nodeFlags.database) children.push(...rootsIn(page, data));
      else if (kind & nodeFlags.overflow) {
        const end = page.readBigUInt64LE(data) + page.readBigUInt64LE(data + 16);
        overflowEnd = Math.max(overflowEnd, Number(end));
      }
    }
  } catch (error) {
    if (error instanceof RangeError) return undefined;
    throw error;
  }
  return { children, overflowEnd };
}
