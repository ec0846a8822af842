/** What libvirt is doing to a domain, or has just done. */
import { entryOf } from '../../../../kernel/records';
import { outerWorld } from '../../../../machine/node-view';
import type { Machine } from '../../../../world/machine';
import type { CompletedMigration, Migration } from '../../../../world/qemu';
import { labels } from '../../../kit/labels';
import { disksOf } from '../libvirt/devices';
import { mustRun, onDomain } from '../libvirt/domain';
import { definitionOf } from '../libvirt/domain-xml';
import { invalid, LibvirtError, notSimulated } from '../libvirt/errors';
import { type Call, type Commands, ofDomain, prettySize } from './command';

const MIB = 2 ** 20;
const PAGE_BYTES = 4096;

function jobOf(guest: Machine, { libvirt }: Call): Migration | undefined {
  mustRun(guest);
  return entryOf(libvirt.host.qemu, guest.name)?.migration;
}

const size = (mib: number) => prettySize(mib * MIB, 3);
const count = (value: number, unit = '') => `${String(value).padEnd(12)}${unit && ` ${unit}`}`;
const operationOf = (role: Migration['role']) => `${role === 'source' ? 'Outgoing' : 'Incoming'} migration`;

function report(type: string, details: Readonly<Record<string, string>> = {}): string {
  const rows = Object.entries({ 'Job type': type.padEnd(12), ...details });
  return labels(
    rows.map(([label, value]) => [`${label}:`, value]),
    { width: 17, between: ' ' },
  );
}

function completedDetails({ role, elapsedMs, downtimeMs, setupMs, sentMib }: CompletedMigration, totalMib: number) {
  const amounts = (what: string) => ({
    [`${what} processed`]: size(sentMib),
    [`${what} remaining`]: size(0),
    [`${what} total`]: size(totalMib),
  });
  const pages = (mib: number) => Math.round((Math.max(0, mib) * MIB) / PAGE_BYTES);
  return {
    Operation: operationOf(role),
    'Time elapsed': count(elapsedMs, 'ms'),
    'Time elapsed w/o network': count(elapsedMs, 'ms'),
    ...amounts('Data'),
    ...amounts('Memory'),
    'Memory bandwidth': `${size((1000 * sentMib) / Math.max(1, elapsedMs - setupMs))}/s`,
    'Dirty rate': count(0, 'pages/s'),
    'Page size': count(PAGE_BYTES, 'bytes'),
    Iteration: count(2),
    'Postcopy requests': count(0),
    'Constant pages': count(pages(totalMib - sentMib)),
    'Normal pages': count(pages(sentMib)),
    'Normal data': size(sentMib),
    'Total downtime': count(downtimeMs, 'ms'),
    'Downtime w/o network': count(downtimeMs, 'ms'),
    'Setup time': count(setupMs, 'ms'),
  };
}

/** libvirt forgets a completed job once it has been read. */
function completedJob(guest: Machine, { libvirt, args }: Call): string {
  const job = guest.completedMigration;
  if (!job) return report('None');

  if (!args.has('keep-completed') && !libvirt.readOnly)
    onDomain(libvirt, guest.name, (site) => delete site.guest.completedMigration);
  return report('Completed', completedDetails(job, guest.memoryMib));
}

const jobInfo = ofDomain((guest, call) => {
  if (call.args.has('completed')) return completedJob(guest, call);

  const job = jobOf(guest, call);
  if (!job) return report('None');
  return report('Unbounded', {
    Operation: operationOf(job.role),
    'Time elapsed': count(call.process.world.now - job.startedAt, 'ms'),
    'Data processed': size(job.sentMib),
    'Data total': size(guest.memoryMib),
  });
});

const abortJob = ofDomain(async (guest, call) => {
  const job = jobOf(guest, call);
  if (!job) throw invalid('no job is active on the domain');
  if (job.role === 'destination') throw invalid('cannot abort incoming migration; use virDomainDestroy instead');
  const { cancelMigration } = await import('../node/migration-job');
  call.libvirt.transact((view, node) => cancelMigration(outerWorld(view), node, guest.name));
  return '';
});

/** A commit ends with its command, so no block job is ever left running. */
const blockJob = ofDomain((guest, { libvirt, args, isQuiet }) => {
  mustRun(guest);
  const key = args.get('path');
  const disk = disksOf(definitionOf(libvirt.host, guest)).find(
    ({ target, source }) => key === target || key === source,
  );
  if (!disk) throw new LibvirtError(`invalid argument: disk '${key}' not found in domain`);
  if (['abort', 'async', 'pivot', 'bandwidth'].some(args.has))
    throw new LibvirtError(`invalid argument: disk ${disk.target} does not have an active block job`);
  return args.has('raw') || isQuiet ? '' : `No current block job for ${key}`;
});

const monitorState = ofDomain((guest) => {
  mustRun(guest);
  if (guest.powerControl === 'hangs') throw notSimulated('the state of a monitor that hangs');
  return 'ok\n';
});

export const jobCommands: Commands = {
  "blockjob <domain> <path> [--abort] [--async] [--pivot] [--info] [--bytes] [--raw] [--bandwidth <number>]  Show the job of a domain's disk":
    blockJob,
  "domcontrol <domain>  Show whether a domain's QEMU takes requests": monitorState,
  "domjobabort <domain>  Cancel a domain's migration": abortJob,
  "domjobinfo <domain> [--completed] [--keep-completed]  Show how far a domain's migration has come, or how it ended":
    jobInfo,
};
