import { iscsiClient } from '../../../servers/clients/iscsi';
import { scripted } from '../../cluster/agents/scripted';
import type { Services } from '../../kit/family';

export const services: Services = {
  clients: [iscsiClient],
  agents: {
    'ocf:heartbeat:iSCSITarget': scripted(() => import('./agents/target')),
    'ocf:heartbeat:iSCSILogicalUnit': scripted(() => import('./agents/logical-unit')),
  },
};
