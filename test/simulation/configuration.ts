/** Random configurations of a cluster with working fencing. */
import * as fc from 'fast-check';

const choices = fc.record({
  nodes: fc.constantFrom(2, 3, 4),
  /** A votequorum option, or the algorithm of a quorum device. */
  quorum: fc.constantFrom('default', 'wait_for_all', 'auto_tie_breaker', 'last_man_standing', 'ffsplit', 'lms'),
  tokenMs: fc.constantFrom(1000, 3000, 10_000),
  /** `levels`: a device that always fails, then fence_virsh. `watchdog`: sbd without a disk. */
  fencing: fc.constantFrom('virsh', 'xvm', 'levels', 'sbd', 'watchdog', 'scsi'),
  fenceDelay: fc.constantFrom('none', 'fixed', 'random', 'priority'),
  fenceAction: fc.constantFrom('reboot', 'off'),
  noQuorumPolicy: fc.constantFrom('stop', 'freeze', 'demote', 'suicide'),
  stickiness: fc.constantFrom(0, 100),
  resources: fc.subarray(['address', 'clone', 'promotable'] as const),
  /** What lies below /data. `disk` is shared by the hypervisor; `lvm` and `gfs2` are on iSCSI. */
  storage: fc.constantFrom('disk', 'lvm', 'gfs2', 'drbd'),
});

export type Configuration = typeof choices extends fc.Arbitrary<infer Value> ? Value : never;

export const usesSan = ({ storage }: Configuration) => storage === 'lvm' || storage === 'gfs2';
export const usesQuorumDevice = ({ quorum }: Configuration) => quorum === 'ffsplit' || quorum === 'lms';
export const usesSbd = ({ fencing }: Configuration) => fencing === 'sbd' || fencing === 'watchdog';

/** Whether pcs sets `two_node`, under which both sides of a split keep quorum. */
export const isTwoNode = (configuration: Configuration) =>
  configuration.nodes === 2 && !usesQuorumDevice(configuration) && configuration.quorum !== 'auto_tie_breaker';

/** Combinations that the tools accept and their documentation supports, and that are safe. */
function isSupported(configuration: Configuration): boolean {
  const { nodes, quorum, fencing, fenceAction, noQuorumPolicy } = configuration;
  // fence_sbd takes a message in the slot for a node that is off: see the README.
  if (fencing === 'sbd' && fenceAction === 'off' && noQuorumPolicy === 'suicide') return false;
  // node4 is the iSCSI target.
  if (usesSan(configuration) && nodes === 4) return false;
  if (quorum === 'ffsplit' && nodes === 3) return false;
  if (quorum === 'last_man_standing' && nodes === 2) return false;
  if (fencing === 'scsi' && !usesSan(configuration)) return false;
  return fencing !== 'watchdog' || !isTwoNode(configuration);
}

export const configurations: fc.Arbitrary<Configuration> = choices
  .map((chosen): Configuration => (chosen.storage === 'gfs2' ? { ...chosen, noQuorumPolicy: 'freeze' } : chosen))
  .filter(isSupported);
