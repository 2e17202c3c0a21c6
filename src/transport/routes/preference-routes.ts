import { LayoutSchema } from '../../api/holdfast/v1/account_pb.js';
import { PreferenceService } from '../../api/holdfast/v1/preference_pb.js';
import { session } from '../../rpc/auth/policies.js';
import { unary, type Route } from '../../rpc/route.js';
import { namesOf } from '../../wire/enum-names.js';

const { method } = PreferenceService;

export const preferenceRoutes: readonly Route[] = [
  unary(method.getPreferences, 'read', { ...session, breakGlass: true }, async (call, _, caller) => {
    return call.chat.preferences.get(caller);
  }),

  unary(method.setLayout, 'change', { ...session, breakGlass: true }, async (call, request, caller) => {
    await call.chat.preferences.setLayout(caller, namesOf(LayoutSchema).nameOf(request.layout));
    return {};
  }),
];
