import { attribute } from '../../../agents/ocf/attribute';
import { delay } from '../../../agents/ocf/delay';
import { dummy } from '../../../agents/ocf/dummy';
import { filesystem } from '../../../agents/ocf/filesystem';
import { ipaddr } from '../../../agents/ocf/ipaddr';
import { ipaddr2 } from '../../../agents/ocf/ipaddr2';
import { healthCpu, healthIoWait, sysInfo } from '../../../agents/ocf/node-attributes';
import { ping } from '../../../agents/ocf/ping';
import { remoteConnection } from '../../../agents/ocf/remote';
import { stateful } from '../../../agents/ocf/stateful';
import type { Services } from '../../kit/family';
import { scripted } from './scripted';

export const services: Services = {
  agents: {
    'ocf:heartbeat:Dummy': dummy,
    'ocf:pacemaker:Dummy': dummy,
    'ocf:pacemaker:Stateful': stateful,
    'ocf:heartbeat:Stateful': stateful,
    'ocf:heartbeat:Delay': delay,
    'ocf:heartbeat:IPaddr2': ipaddr2,
    'ocf:heartbeat:IPaddr': ipaddr,
    'ocf:heartbeat:IPsrcaddr': scripted(() => import('./heartbeat/ipsrcaddr')),
    'ocf:heartbeat:MailTo': scripted(() => import('./heartbeat/mail-to')),
    'ocf:heartbeat:Route': scripted(() => import('./heartbeat/route')),
    'ocf:heartbeat:VirtualDomain': scripted(() => import('./heartbeat/virtual-domain'), 'monitor_scripts'),
    'ocf:heartbeat:anything': scripted(() => import('./heartbeat/anything'), 'monitor_hook'),
    'ocf:heartbeat:ethmonitor': scripted(() => import('./heartbeat/ethmonitor')),
    'ocf:heartbeat:portblock': scripted(() => import('./heartbeat/portblock')),
    'ocf:heartbeat:symlink': scripted(() => import('./heartbeat/symlink')),
    'ocf:heartbeat:nginx': scripted(() => import('../../services/nginx/agent'), 'external_monitor30_cmd'),
    'ocf:heartbeat:iscsi': scripted(() => import('../../storage/iscsi/agent')),
    'ocf:heartbeat:Filesystem': filesystem,
    'ocf:pacemaker:HealthCPU': healthCpu,
    'ocf:pacemaker:HealthIOWait': healthIoWait,
    'ocf:pacemaker:SysInfo': sysInfo,
    'ocf:heartbeat:SysInfo': sysInfo,
    'ocf:pacemaker:attribute': attribute,
    'ocf:pacemaker:ping': ping,
    'ocf:pacemaker:remote': remoteConnection,
  },
};
