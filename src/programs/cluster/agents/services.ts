import { delay } from '../../../agents/ocf/delay';
import { dummy } from '../../../agents/ocf/dummy';
import { filesystem } from '../../../agents/ocf/filesystem';
import { ipaddr2 } from '../../../agents/ocf/ipaddr2';
import { attribute, healthCpu, healthIoWait, sysInfo } from '../../../agents/ocf/node-attributes';
import { ping } from '../../../agents/ocf/ping';
import { stateful } from '../../../agents/ocf/stateful';
import type { Services } from '../../kit/family';

export const services: Services = {
  agents: {
    'ocf:heartbeat:Dummy': dummy,
    'ocf:pacemaker:Dummy': dummy,
    'ocf:pacemaker:Stateful': stateful,
    'ocf:heartbeat:Stateful': stateful,
    'ocf:heartbeat:Delay': delay,
    'ocf:heartbeat:IPaddr2': ipaddr2,
    'ocf:heartbeat:Filesystem': filesystem,
    'ocf:pacemaker:HealthCPU': healthCpu,
    'ocf:pacemaker:HealthIOWait': healthIoWait,
    'ocf:pacemaker:SysInfo': sysInfo,
    'ocf:heartbeat:SysInfo': sysInfo,
    'ocf:pacemaker:attribute': attribute,
    'ocf:pacemaker:ping': ping,
  },
};
