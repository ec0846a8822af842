import type { Services } from '../../kit/family';
import { firewalld } from './daemon';
import { handlers } from './timeouts';

export const services: Services = { units: { 'firewalld.service': firewalld }, handlers };
