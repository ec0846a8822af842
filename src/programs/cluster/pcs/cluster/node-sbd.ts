/** The part of `pcs cluster node add` that gives the new node the cluster's sbd. */
import { readAssignments } from '../../sbd/settings';
import type { Pcs } from '../context';
import { sbdModeOf } from '../quorum/tie-breaker';
import { error, quoteList } from '../reports';
import { formatSbdConfig } from '../stonith/sbd-request';
import type { SbdPlan } from '../stonith/sbd-stages';

const DEFAULT_WATCHDOG = '/dev/watchdog';

/** The options `watchdog=` and `device=`. */
export interface SbdHardware {
  watchdog?: string;
  readonly devices: string[];
}

/** Reports options that don't suit the cluster. Undefined: the cluster has no sbd. */
export function planSbd(pcs: Pcs, node: string, { watchdog, devices }: SbdHardware): SbdPlan | undefined {
  const { machine } = pcs.process;
  const mode = sbdModeOf(machine);
  const refuse = (message: string) => pcs.report(error(`Cluster ${message} for node '${node}'`));
  const hasDisks = devices.length > 0;
  if (mode === 'off') {
    const given = [...(hasDisks ? ['devices'] : []), ...(watchdog === undefined ? [] : ['watchdog'])];
    if (given.length > 0) refuse(`is not configured to use SBD, cannot specify SBD option(s) ${quoteList(given)}`);
    return undefined;
  }

  if (watchdog === undefined)
    pcs.note(`No watchdog has been specified for node '${node}'. Using default watchdog '${DEFAULT_WATCHDOG}'`);
  if (mode === 'diskless' && hasDisks)
    refuse('is not configured to use SBD with shared storage, cannot specify SBD devices');
  if (mode === 'disk' && !hasDisks)
    refuse('uses SBD with shared storage so SBD devices must be specified for all nodes, no device specified');

  const own = {
    SBD_DEVICE: hasDisks ? `"${devices.join(';')}"` : null,
    SBD_OPTS: `"-n ${node}"`,
    SBD_WATCHDOG_DEV: watchdog ?? DEFAULT_WATCHDOG,
  };
  return {
    watchdogOf: () => own.SBD_WATCHDOG_DEV,
    disksOf: () => devices,
    configOf: () => formatSbdConfig([...readAssignments(machine), ...Object.entries(own)]),
  };
}
