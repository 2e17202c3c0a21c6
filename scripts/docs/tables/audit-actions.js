import { code, table } from '../markdown.js';
import { importSource } from '../source.js';

export async function render() {
  const { allAuditActions } = await importSource('src/features/features.ts');
  const rows = allAuditActions
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([action, meaning]) => [code(action), meaning]);
  return table(['action', 'meaning'], rows);
}
