import { derivedRows } from '../../../export-format/export-part.js';
import { quotaTables } from './tables.js';

/** The files and the space of each owner. A file whose owner was deleted counts for nobody. */
export const quotaRows = derivedRows({
  position: 10,
  begin() {
    const accounts = new Set<string>();
    const sums = new Map<string, { readonly files: number; readonly bytes: number }>();
    return (line) => {
      if (line.type === 'account') accounts.add(line.id);
      if (line.type === 'trailer') return [...sums].map(([id, sum]) => quotaTables.sum.at(id).with(sum));
      if (line.type !== 'file' || !accounts.has(line.owner_id)) return [];
      const { files, bytes } = sums.get(line.owner_id) ?? { files: 0, bytes: 0 };
      sums.set(line.owner_id, { files: files + 1, bytes: bytes + line.size });
      return [quotaTables.file.at(line.owner_id, line.id).with({ size: line.size })];
    };
  },
});
