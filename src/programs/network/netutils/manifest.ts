import { live } from '../../../shell/process';
import { lazyGroup, type Manifest } from '../../kit/family';

/** Interfaces, names, and programs that talk over the network. NetworkManager itself is in boot.ts. */
export const manifest: Manifest = {
  packages: () => import('./packages'),
  programs: {
    ...lazyGroup(
      'arp dig dnsdomainname domainname host ifconfig netstat nslookup route',
      async () => (await import('./programs')).programs,
    ),
    arping: { load: async () => (await import('./arping')).arping },
    curl: { load: async () => (await import('./curl')).curl },
    ethtool: { load: async () => (await import('./ethtool')).ethtool },
    getent: { load: async () => (await import('./getent')).getent },
    hostname: { load: async () => (await import('./hostname')).hostname },
    ip: { load: async () => (await import('./ip/ip')).ip },
    ncat: { load: async () => (await import('./ncat')).ncat },
    netcat: { load: async () => (await import('./netcat')).netcat },
    nmcli: { load: async () => (await import('./nmcli/nmcli')).nmcli },
    ping: { load: async () => live((await import('./ping')).ping) },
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
