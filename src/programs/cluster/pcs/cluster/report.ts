import { lookup } from '../../../../machine/files';
import { formatDate } from '../../../system/coreutils/dates';
import type { Pcs } from '../context';
import { PcsError } from '../errors';
import { PcsUsageError } from '../router';
import { COROSYNC_CONF } from '../rpc/server';

/** Pacemaker's collector of logs and configurations; where it isn't installed, that is what is said. */
const COLLECTOR = '/usr/sbin/crm_report';
/** Status of a command that nothing stands behind. */
const NOT_FOUND = 127;
const DAY = 86_400_000;

/** `pcs cluster report`: runs the collector for the last day, or for the time that is given; an end needs a beginning. */
export async function report(pcs: Pcs, args: string[], overwrite = '--force'): Promise<void> {
  const [destination, ...rest] = args;
  if (destination === undefined || rest.length > 0) throw new PcsUsageError();
  const { machine } = pcs.process;
  const archive = `${destination}.tar.bz2`;
  if (lookup(machine, pcs.absolute(archive)) && !pcs.options.force && !pcs.options.has(overwrite))
    throw new PcsError(`${archive} already exists, use ${overwrite} to overwrite`);
  if (!lookup(machine, COROSYNC_CONF)) throw new PcsError('cluster is not configured on this node');
  const yesterday = formatDate(pcs.process, pcs.now - DAY, '%F %R');
  const from = pcs.options.value('--from');
  const to = from === undefined ? undefined : pcs.options.value('--to');
  const argv = [COLLECTOR, '-f', from ?? yesterday, ...(to === undefined ? [] : ['-t', to]), destination];
  await pcs.flush();
  await pcs.process.capture(['rm', '-f', '--', archive]);
  const { status, stdout, stderr } = await pcs.process.capture(argv);
  if (status === NOT_FOUND) {
    pcs.note('No such file or directory');
    throw new PcsError(`unable to locate command: ${COLLECTOR}`);
  }
  if (status !== 0) throw new PcsError((stdout + stderr).replace('--dest', '<dest>').trim());
  pcs.note(`${stdout}${stderr}\n`.replaceAll('\r\n', '\n'));
}
