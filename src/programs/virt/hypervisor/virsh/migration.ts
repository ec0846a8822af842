import { connect } from '../libvirt/connect';
import { mustRun, onDomain } from '../libvirt/domain';
import { LibvirtError, notSimulated } from '../libvirt/errors';
import { type Commands, exclusive, mustWrite, numberOf, ofDomain } from './command';

/** What libvirt reports for no limit, in MiB/s. */
const UNLIMITED = 8796093022207;
const DOWNTIME_MS = 300;

const migrate = ofDomain(async ({ name }, { process, libvirt, args }) => {
  exclusive(args, 'live', 'offline');
  const timeout = numberOf(args, 'timeout');
  const bandwidth = numberOf(args, 'bandwidth');
  if (timeout && !args.has('live')) throw new LibvirtError('migrate: Unexpected timeout for offline migration');
  if (args.has('tunnelled') && !args.has('p2p'))
    throw new LibvirtError('cannot perform tunnelled migration without using peer2peer flag');
  if (args.has('p2p') && libvirt.remote) throw notSimulated('a peer-to-peer migration from a remote source');
  mustWrite(libvirt, 'virDomainMigrate3');

  const destination = await connect(process, args.get('desturi'));
  if (libvirt.isMock || destination.isMock) throw notSimulated('a migration with the test driver');
  await (await import('../node/migration')).migrate({
    name,
    source: libvirt,
    destination,
    mode: args.has('offline') ? 'offline' : args.has('live') ? 'live' : 'paused',
    persists: args.has('persistent'),
    undefinesSource: args.has('undefinesource'),
    staysPaused: args.has('suspend'),
    isUnsafe: args.has('unsafe'),
    isTunnelled: args.has('tunnelled'),
    dataUri: args.value('migrateuri'),
    bandwidth,
    timeoutMs: timeout ? timeout * 1000 : undefined,
    async progress(percent) {
      if (args.has('verbose')) await process.stderr.write(`\rMigration: [${String(percent).padStart(3)} %]`);
    },
  });
  return '';
});

const setLimit = (limit: 'bandwidth' | 'downtime') =>
  ofDomain((domain, { libvirt, args }) => {
    const value = numberOf(args, limit);
    if (limit === 'downtime' && !value) throw new LibvirtError('migrate: Invalid downtime');
    if (limit === 'downtime') mustRun(domain);
    onDomain(libvirt, domain.name, ({ guest }) => {
      guest.migrationLimits = { ...guest.migrationLimits, [limit]: value };
    });
    return '';
  });

const getDowntime = ofDomain((guest) => {
  mustRun(guest);
  return `${guest.migrationLimits?.downtime ?? DOWNTIME_MS}\n`;
});

const compressionCache = ofDomain((guest) => {
  mustRun(guest);
  return 'Compression cache: 64.000 MiB';
});

export const migrationCommands: Commands = {
  'migrate-compcache <domain> [!--size <number>]  Show the size of the cache for compressed migrations':
    compressionCache,
  'migrate <domain> <desturi> [--live] [--offline] [--p2p] [--tunnelled] [--persistent] [--undefinesource] [--suspend] [--unsafe] [--verbose] [--change-protection] [--compressed] [--auto-converge] [--abort-on-error] [--migrateuri <string>] [!--graphicsuri <string>] [!--listen-address <string>] [!--dname <string>] [--timeout <number>] [--timeout-suspend] [--bandwidth <number>]  Move a domain to another node':
    migrate,
  'migrate-getmaxdowntime <domain>  Show how long a live migration may pause a domain, in ms': getDowntime,
  'migrate-getspeed <domain>  Show the bandwidth that a migration may use, in MiB/s': ofDomain(
    ({ migrationLimits }) => `${migrationLimits?.bandwidth ?? UNLIMITED}\n`,
  ),
  'migrate-setmaxdowntime <domain> <downtime>  Limit the pause of a live migration': setLimit('downtime'),
  'migrate-setspeed <domain> <bandwidth>  Limit the bandwidth of a migration': setLimit('bandwidth'),
};
