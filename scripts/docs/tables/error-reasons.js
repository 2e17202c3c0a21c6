import { code, table } from '../markdown.js';
import { importSource } from '../source.js';

export async function render() {
  const { allReasons } = await importSource('src/features/features.ts');
  return table(
    ['Reason', 'Status', 'Message'],
    allReasons.map(({ name, code: status, sentence }) => [code(name), code(status), sentence]),
  );
}
