import { handlers, remoted } from '../../../pacemaker/remote/daemon';
import { proxyReaction } from '../../../pacemaker/remote/proxy';
import type { Services } from '../../kit/family';

export const services: Services = {
  units: { 'pacemaker_remote.service': remoted },
  handlers,
  reactions: [proxyReaction],
};
