import type { Services } from '../../kit/family';
import { scripted } from '../agents/scripted';

export const services: Services = { agents: { 'ocf:pacemaker:controld': scripted(() => import('./controld-agent')) } };
