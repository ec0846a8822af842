import { handlers, units } from '../../../servers/qnetd/services';
import type { Services } from '../../kit/family';

export const services: Services = { units, handlers };
