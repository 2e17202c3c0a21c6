import type { AccountFileHook } from '../../../chat/context/account-file-hook.js';
import type { ChatContext } from '../../../chat/context/chat-context.js';
import { read } from '../../../chat/store-access/read-rows.js';
import { tables } from '../../../chat/tables/tables.js';
import { approvedDevices, readAccountKeys } from './account-keys.js';

/** Lists the identity and the devices, but no secrets, not even encrypted ones. */
export function keysInAccountFile(context: ChatContext): AccountFileHook {
  return {
    position: 240,
    async lines({ accountId }) {
      const [keys] = await readAccountKeys(context, [accountId]);
      if (!keys?.identity) return [];
      const approved = approvedDevices(keys);
      const sessions = await read(
        context.store,
        keys.devices.map(({ parts }) => tables.session.at(...parts)),
      );
      return [
        { type: 'encryption_identity', id: keys.identity.id, public_keys: keys.identity.keys },
        ...keys.devices.map((row, i) => ({
          type: 'encryption_device',
          id: row.record.deviceId,
          device_name: sessions[i]?.record.deviceName ?? '',
          approved: approved.includes(row),
        })),
      ];
    },
  };
}
