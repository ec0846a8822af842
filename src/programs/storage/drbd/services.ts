import { handlers } from '../../../storage/drbd/connection';
import { autoDemotion, driver } from '../../../storage/drbd/driver';
import type { Services } from '../../kit/family';
import { agent } from './agent';

export const services: Services = {
  handlers,
  blockDrivers: { drbd: driver },
  reactions: [autoDemotion],
  agents: { 'ocf:linbit:drbd': agent },
};
