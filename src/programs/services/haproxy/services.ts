import { httpClient } from '../../../servers/clients/http';
import { behavioursOf } from '../../../servers/frontend/server';
import { handlers } from '../../../servers/haproxy/checks';
import { respond } from '../../../servers/haproxy/respond';
import { haproxyServer } from '../../../servers/haproxy/server';
import type { Services } from '../../kit/family';

const { unit, daemon } = behavioursOf(haproxyServer);

export const services: Services = {
  units: { 'haproxy.service': unit },
  handlers,
  daemons: { haproxy: daemon },
  clients: [httpClient],
  responders: { haproxy: { respond } },
};
