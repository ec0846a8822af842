import type { Services } from '../../kit/family';
import { PCSD_PORT } from './rpc/client';
import { pcsd, pcsdRuby } from './rpc/service';

export const services: Services = {
  units: { 'pcsd.service': pcsd, 'pcsd-ruby.service': pcsdRuby },
  responders: {
    pcsd: { tlsPorts: [PCSD_PORT], serve: async (...call) => (await import('./web/site')).serve(...call) },
  },
};
