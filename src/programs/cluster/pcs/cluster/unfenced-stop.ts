import { noticeNotSimulated } from '../../../../machine/support-notice';
import { liveCib } from '../../../../pacemaker/cib/live';
import { walk } from '../../../../xml/walk';
import type { Pcs } from '../context';
import { clusterProperty } from '../property';
import { parseBoolean } from '../text';

const UNKNOWN =
  'whether real nodes stop their resources under sbd with neither a fence device nor stonith-watchdog-timeout';

/** Pacemaker's scheduler stops them in that state, as ours does, but recorded nodes once left them running. */
export function noticeUnfencedStop({ process }: Pcs): void {
  const cib = process.machine.sbd && liveCib(process.machine);
  if (!cib || parseBoolean(clusterProperty(cib, 'stonith-enabled') ?? 'true') === false) return;
  if (Number.parseInt(clusterProperty(cib, 'stonith-watchdog-timeout') ?? '0', 10) !== 0) return;

  const primitives = [...walk(cib)].filter(({ name }) => name === 'primitive');
  if (primitives.length === 0 || primitives.some(({ attributes }) => attributes.class === 'stonith')) return;

  process.transact((world) => noticeNotSimulated(world, process.machineName, UNKNOWN));
}
