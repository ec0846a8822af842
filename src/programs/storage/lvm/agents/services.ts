import { scripted } from '../../../cluster/agents/scripted';
import type { Services } from '../../../kit/family';

export const services: Services = {
  agents: {
    'ocf:heartbeat:LVM-activate': scripted(() => import('./lvm-activate')),
    'ocf:heartbeat:lvmlockd': scripted(() => import('./lvmlockd')),
  },
};
