import { fpm, respond } from '../../../servers/php/fpm';
import type { Services } from '../../kit/family';

export const services: Services = { units: { 'php-fpm.service': fpm }, responders: { 'php-fpm': { respond } } };
