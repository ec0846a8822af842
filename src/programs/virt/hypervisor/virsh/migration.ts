import { entryOf } from '../../../../kernel/records';
import { outerWorld } from '../../../../machine/node-view';
import type { Machine } from '../../../../world/machine';
import { labels } from '../../../kit/labels';
import { connect } from '../libvirt/connect';
import { mustRun, onDomain } from '../libvirt/domain';
import { invalid, LibvirtError, notSimulated } from '../libvirt/errors';
import type { Arguments } from './arguments';
import { type Call, type Commands, exclusive, ofDomain, prettySize } from './command';

/** What libvirt reports for no limit, in MiB/s. */
const UNLIMITED = 8796093022207;
const DOWNTIME_MS = 300;

function numberOf(args: Arguments, name: string): number | undefined {
  const text = args.value(name);
  if (text === undefined) return undefined;
  if (!/^\d{1,15}$/.test(text))
    throw new LibvirtError(`Numeric value '${text}' for <${name}> option is malformed or out of range`);
  return Number(text);
}

const migrate = ofDomain(async ({ name }, { process, libvirt, args }) => {
  exclusive(args, 'live', 'offline');
  const timeout = numberOf(args, 'timeout');
  const bandwidth = numberOf(args, 'bandwidth');
  if (timeout && !args.has('live')) throw new LibvirtError('migrate: Unexpected timeout for offline migration');
  if (args.has('tunnelled') && !args.has('p2p'))
    throw new LibvirtError('cannot perform tunnelled migration without using peer2peer flag');
  if (args.has('p2p') && libvirt.remote) throw notSimulated('a peer-to-peer migration from a remote source');
  if (libvirt.readOnly) throw new LibvirtError('operation forbidden: read only access prevents virDomainMigrate3');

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

function jobOf(guest: Machine, { libvirt }: Call) {
  mustRun(guest);
  return entryOf(libvirt.host.qemu, guest.name)?.migration;
}

const jobInfo = ofDomain((guest, call) => {
  const job = jobOf(guest, call);
  const details = job && {
    Operation: `${job.role === 'source' ? 'Outgoing' : 'Incoming'} migration`,
    'Time elapsed': `${String(call.process.world.now - job.startedAt).padEnd(12)} ms`,
    'Data processed': prettySize(job.sentMib * 2 ** 20, 3),
    'Data total': prettySize(guest.memoryMib * 2 ** 20, 3),
  };
  return labels(Object.entries({ 'Job type': (job ? 'Unbounded' : 'None').padEnd(12), ...details }), { width: 18 });
});

const abortJob = ofDomain(async (guest, call) => {
  const job = jobOf(guest, call);
  if (!job) throw invalid('no job is active on the domain');
  if (job.role === 'destination') throw invalid('cannot abort incoming migration; use virDomainDestroy instead');
  const { cancelMigration } = await import('../node/migration-job');
  call.libvirt.transact((view, node) => cancelMigration(outerWorld(view), node, guest.name));
  return '';
});

export const migrationCommands: Commands = {
  "domjobabort <domain>  Cancel a domain's migration": abortJob,
  "domjobinfo <domain>  Show how far a domain's migration has come": jobInfo,
  'migrate <domain> <desturi> [--live] [--offline] [--p2p] [--tunnelled] [--persistent] [--undefinesource] [--suspend] [--unsafe] [--verbose] [--change-protection] [--compressed] [--auto-converge] [--abort-on-error] [--migrateuri <string>] [!--graphicsuri <string>] [!--listen-address <string>] [!--dname <string>] [--timeout <number>] [--timeout-suspend] [--bandwidth <number>]  Move a domain to another node':
    migrate,
  'migrate-getmaxdowntime <domain>  Show how long a live migration may pause a domain, in ms': getDowntime,
  'migrate-getspeed <domain>  Show the bandwidth that a migration may use, in MiB/s': ofDomain(
    ({ migrationLimits }) => `${migrationLimits?.bandwidth ?? UNLIMITED}\n`,
  ),
  'migrate-setmaxdowntime <domain> <downtime>  Limit the pause of a live migration': setLimit('downtime'),
  'migrate-setspeed <domain> <bandwidth>  Limit the bandwidth of a migration': setLimit('bandwidth'),
};
