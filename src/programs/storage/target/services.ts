import { scripted } from '../../cluster/agents/scripted';
import type { Services } from '../../kit/family';

export const services: Services = {
  agents: {
    'ocf:heartbeat:iSCSITarget': scripted(() => import('./agents/target')),
    'ocf:heartbeat:iSCSILogicalUnit': scripted(() => import('./agents/logical-unit')),
  },
};
