import { scripted } from '../agents/scripted';
import type { Services } from '../kit/family';

export const services: Services = { agents: { 'ocf:pacemaker:controld': scripted(() => import('./controld')) } };
