import { ImportService } from '../../../api/holdfast/v1/import_pb.js';
import { importsOf } from './decode-import.js';
import { unary } from '../../rpc/route.js';

export const importEmoji = unary(ImportService.method.importEmoji, 'long', async (call, request) => {
  const imports = await importsOf(call);
  return imports.emoji(request);
});
