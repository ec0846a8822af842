import type { ProgramTable } from '../../../shell/process';
import { arp } from './arp';
import { dig } from './dig';
import { dnsdomainname } from './dnsdomainname';
import { domainname } from './domainname';
import { host } from './host';
import { ifconfig } from './ifconfig';
import { netstat } from './netstat';
import { nslookup } from './nslookup';
import { route } from './route';

export const programs: ProgramTable = { arp, dig, dnsdomainname, domainname, host, ifconfig, netstat, nslookup, route };
