import type { Services } from '../../kit/family';
import { handlers, units, watch } from './daemon';

export const services: Services = { units, handlers, reactions: [watch] };
