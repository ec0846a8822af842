import { httpClient } from '../../../servers/clients/http';
import { fpm, respond } from '../../../servers/php/fpm';
import type { Services } from '../../kit/family';

export const services: Services = {
  units: { 'php-fpm.service': fpm },
  clients: [httpClient],
  responders: { 'php-fpm': { respond } },
};
