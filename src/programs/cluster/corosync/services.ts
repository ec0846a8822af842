import { services as units } from '../../../corosync/daemon';
import { corosyncHandlers } from '../../../corosync/handlers';
import { partitionWatcher } from '../../../faults/watchers/partitions';
import type { Services } from '../../kit/family';

export const services: Services = { units, handlers: corosyncHandlers, reactions: [partitionWatcher] };
