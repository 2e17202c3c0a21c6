import { MaintenanceService } from '../../../api/holdfast/internal/v1/maintenance_pb.js';
import { operatorOnly } from '../../../rpc/auth/policies.js';
import { unary, type Routes } from '../../../rpc/route.js';
import { maxMaintenance, type MaintenanceWindows } from './maintenance-windows.js';

const { method } = MaintenanceService;

export const maintenanceRoutes: Routes<{ readonly maintenance: MaintenanceWindows }> = [
  unary(method.setMaintenance, 'long', operatorOnly, async (call, request, operator) => {
    const { maintenance } = call.chat;
    const duration = request.seconds * 1_000;
    if (duration > maxMaintenance)
      return { refusal: 'Maintenance can last up to 24 hours. To extend it, run the command again later.' };
    const status = await call.cluster.status();
    const nodeId = request.nodeId || status.nodeId;
    const known = status.nodes.map(({ id }) => id);
    // A node may be removed while it is under maintenance.
    if (!known.includes(nodeId) && !(duration === 0 && maintenance.current.has(nodeId)))
      return { refusal: `There is no node named ${nodeId}. Choose one of: ${known.join(', ')}.` };
    if (duration > 0)
      return { window: { nodeId, endTime: await maintenance.begin(operator, nodeId, duration) } };
    await maintenance.end(operator, nodeId);
    return { window: { nodeId } };
  }),

  unary(method.listMaintenance, 'read', operatorOnly, async ({ chat: { maintenance } }) => {
    await maintenance.load();
    return { windows: [...maintenance.current].map(([nodeId, endTime]) => ({ nodeId, endTime })) };
  }),
];
