import { raiseSchema } from '../../../src/chat/store-access/schema.js';
import { MemoryStore, outOfDate } from '../store/memory-store.js';
import { startChat, type TestChat } from './test-chat.js';

/** Nodes on one store in memory, with the newest schema and one clock. Each reads what is out of date where that may be. */
export async function startNodesInMemory(count: number): Promise<readonly TestChat[]> {
  const shared = new MemoryStore();
  await raiseSchema(shared);
  const nodes: TestChat[] = [];
  for (let i = 0; i < count; i += 1) {
    const [first] = nodes;
    const store = outOfDate(shared);
    nodes.push(await startChat(first ? { store, clock: first.clock } : { store }));
  }
  return nodes;
}
