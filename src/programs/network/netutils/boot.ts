import { interfaceReaction } from '../../../machine/interface-files';
import type { Services } from '../../kit/family';
import { carrierHandlers } from './manager/autoconnect';
import { managerHandlers, networkManager, waitOnline } from './manager/service';

export const services: Services = {
  units: { 'NetworkManager.service': networkManager, 'NetworkManager-wait-online.service': waitOnline },
  reactions: [interfaceReaction],
  handlers: { ...managerHandlers, ...carrierHandlers },
};
