import { live } from '../../../shell/process';
import { lazyGroup, type Manifest } from '../../kit/family';

/** Interfaces, names, and programs that talk over the network. NetworkManager itself is in boot.ts. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    arp: { load: async () => (await import('./nettools')).arp },
    arping: { load: async () => (await import('./arping')).arping },
    curl: { load: async () => (await import('./curl')).curl },
    dig: { load: async () => (await import('./dnstools')).dig },
    dnsdomainname: { load: async () => (await import('./dnsdomainname')).dnsdomainname },
    domainname: { load: async () => (await import('./domainname')).domainname },
    getent: { load: async () => (await import('./getent')).getent },
    host: { load: async () => (await import('./dnstools')).host },
    hostname: { load: async () => (await import('./hostname')).hostname },
    ifconfig: { load: async () => (await import('./nettools')).ifconfig },
    ip: { load: async () => (await import('./ip/ip')).ip },
    ncat: { load: async () => (await import('./ncat')).ncat },
    netstat: { load: async () => (await import('./nettools')).netstat },
    nmcli: { load: async () => (await import('./nmcli/nmcli')).nmcli },
    nslookup: { load: async () => (await import('./dnstools')).nslookup },
    ping: { load: async () => live((await import('./ping')).ping) },
    route: { load: async () => (await import('./nettools')).route },
    ss: { load: async () => (await import('./ss')).ss },
    wget: { load: async () => (await import('./wget')).wget },
    telnet: { load: async () => (await import('./telnet')).telnet },
    tracepath: { load: async () => (await import('./tracepath')).tracepath },
  },
  completions: lazyGroup(
    'arping dig host ip nc ncat nmcli nslookup ping tracepath',
    async () => (await import('./completion')).completions,
  ),
};
