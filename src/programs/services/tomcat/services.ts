import { httpClient } from '../../../servers/clients/http';
import { respond } from '../../../servers/tomcat/respond';
import { daemon, service } from '../../../servers/tomcat/server';
import type { Services } from '../../kit/family';

export const services: Services = {
  units: { 'tomcat.service': service },
  daemons: { tomcat: daemon },
  clients: [httpClient],
  responders: { java: { respond } },
};
