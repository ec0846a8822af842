import type { Services } from '../../kit/family';
import { pcsd, pcsdRuby } from './rpc/service';

export const services: Services = {
  units: { 'pcsd.service': pcsd, 'pcsd-ruby.service': pcsdRuby },
  responders: {
    pcsd: { isTls: true, serve: async (...call) => (await import('./web/site')).serve(...call) },
  },
};
