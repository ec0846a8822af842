import { profileOf } from '../../../machine/distribution/profile';
import { httpClient } from '../../../servers/clients/http';
import { behavioursOf } from '../../../servers/frontend/server';
import { respond } from '../../../servers/nginx/respond';
import { nginxServer } from '../../../servers/nginx/server';
import { withWorkers } from '../../../servers/nginx/workers';
import type { Services } from '../../kit/family';

const { unit, daemon } = behavioursOf(nginxServer);

export const services: Services = {
  units: {
    'nginx.service': {
      ...unit,
      command: () => 'nginx: master process /usr/sbin/nginx',
      children: (machine) => [{ command: 'nginx: worker process', user: profileOf(machine).nginx.user }],
    },
  },
  daemons: { nginx: withWorkers(daemon) },
  clients: [httpClient],
  responders: { nginx: { respond } },
};
