import { Document, isScalar, isSeq, visit } from 'yaml';
import { fileSchema, needsQuotes, type OnCallFile } from './file-schema.js';

/**
 * The file as YAML, with its keys in the schema's order. `comments`: lines for the top of the file. Throws ZodError if the
 * file exceeds a limit.
 */
export function printFile(file: OnCallFile, comments: readonly string[] = []): string {
  // `compat` also quotes texts such as `no` and `09:00`, which tools for YAML 1.1 would take for other types.
  const document = new Document(fileSchema.parse(file), { aliasDuplicateObjects: false, compat: 'yaml-1.1' });
  visit(document, {
    Seq(_key, node) {
      node.flow = node.items.every((item) => isScalar(item) && /^[\w.()-]+$/.test(String(item.value)));
    },
    Pair(index, { key, value }, path) {
      for (const item of isScalar(key) && isSeq(value) ? value.items : [])
        if (isScalar(item) && needsQuotes(String(key), String(item.value))) item.type = 'QUOTE_DOUBLE';
      if (path.length === 2 && index !== 0 && isScalar(key)) key.spaceBefore = true;
    },
  });
  const head = comments
    .flatMap((one) => one.split(/\r\n?|[\n\u0085\u2028\u2029]/))
    .map((one) => `# ${one}\n`);
  return head.join('') + document.toString({ lineWidth: 0, flowCollectionPadding: false, singleQuote: true });
}
