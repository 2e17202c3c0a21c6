import { AccountService } from '../../../api/holdfast/v1/account_pb.js';
import { layouts } from '../../../wire/layouts.js';
import { registrations } from '../../../wire/service-names.js';
import { unary } from '../../rpc/route.js';

export const getRegistration = unary(
  AccountService.method.getRegistration,
  'read',
  async ({ chat }, { invitation }) => {
    const [{ registration }, { name = '', defaultLayout }] = await Promise.all([
      chat.settings.current(),
      chat.setup.info(),
    ]);
    const found = invitation === '' ? undefined : await chat.invitations.look(invitation);
    return {
      registration: registrations.valueOf(registration),
      invited: found !== undefined,
      makesOwner: found?.role === 'owner',
      serviceName: name,
      defaultLayout: layouts.valueOf(defaultLayout),
    };
  },
);
