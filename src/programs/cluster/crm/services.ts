import { agents } from '../../../agents/agents';
import { resourceWatcher } from '../../../faults/watchers/resources';
import { ticketWatcher } from '../../../faults/watchers/tickets';
import { pacemakerHandlers, services as units } from '../../../pacemaker/handlers';
import type { Services } from '../../kit/family';

export const services: Services = {
  units,
  handlers: pacemakerHandlers(agents),
  reactions: [resourceWatcher, ticketWatcher],
};
