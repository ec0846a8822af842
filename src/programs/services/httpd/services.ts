import { httpClient } from '../../../servers/clients/http';
import { respond } from '../../../servers/httpd/respond';
import { daemons, handlers, services as units } from '../../../servers/httpd/service';
import type { Services } from '../../kit/family';

export const services: Services = {
  units,
  handlers,
  daemons,
  clients: [httpClient],
  responders: { httpd: { respond }, apache2: { respond } },
};
