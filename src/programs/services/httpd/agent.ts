import { apache } from '../../../agents/ocf/apache';
import type { Services } from '../../kit/family';

export const services: Services = { agents: { 'ocf:heartbeat:apache': apache } };
