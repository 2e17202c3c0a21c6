import { PreferenceService } from '../../../api/holdfast/v1/preference_pb.js';
import { layouts } from '../../../wire/layouts.js';
import { authenticate } from '../../auth/authenticate.js';
import { unary } from '../../rpc/route.js';

export const getPreferences = unary(PreferenceService.method.getPreferences, 'read', async (call) => {
  const caller = await authenticate(call);
  const { layout } = await call.chat.preferences.get(caller);
  return layout ? { layout: layouts.valueOf(layout) } : {};
});
