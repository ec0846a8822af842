import { httpClient } from '../../../servers/clients/http';
import { daemon, handlers, respond, STOCKD } from '../../../servers/stockd/server';
import type { Services } from '../../kit/family';

export const services: Services = {
  handlers,
  daemons: { [STOCKD]: daemon },
  clients: [httpClient],
  responders: { [STOCKD]: { respond, isSingleProcess: true } },
};
