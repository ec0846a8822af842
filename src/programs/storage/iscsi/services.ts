import { handlers, iscsid, targetWatcher } from '../../../servers/iscsid/daemon';
import { iscsi } from '../../../servers/iscsid/driver';
import type { Services } from '../../kit/family';

export const services: Services = {
  units: { 'iscsid.service': iscsid },
  handlers,
  reactions: [targetWatcher],
  blockDrivers: { iscsi },
};
