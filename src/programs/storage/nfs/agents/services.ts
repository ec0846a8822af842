import { scripted } from '../../../cluster/agents/scripted';
import type { Services } from '../../../kit/family';

export const services: Services = {
  agents: {
    'ocf:heartbeat:exportfs': scripted(() => import('./exportfs')),
    'ocf:heartbeat:nfsnotify': scripted(() => import('./nfsnotify')),
    'ocf:heartbeat:nfsserver': scripted(() => import('./nfsserver')),
  },
};
