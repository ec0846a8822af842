/** States of a world that deserve a caution. Each function names the things that are in that state. */
import type { Cluster } from '../../../analysis/facts/clusters';
import { isSame } from '../../../analysis/facts/meaning';
import { primitivesIn } from '../../../analysis/facts/primitives';
import { lacksFirewall } from '../../../analysis/facts/units';
import { addressesOf, configurationOf } from '../../../analysis/judge/services';
import { profileOf } from '../../../machine/distribution/profile';
import { filesBelow } from '../../../machine/file-tree';
import { readFileIfThere } from '../../../machine/files';
import { configuredMode, modeOf, permissiveTypes } from '../../../machine/selinux/mode';
import { matchesPattern } from '../../../shell/bash/pattern';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import type { Element } from '../../../world/xml';
import { childNamed, descendant } from '../../../xml/walk';
import { clusterEntries } from '../../grading/state/cluster';
import { clustersByName } from '../cibs';
import { factOf } from '../facts';
import { privilegedFiles, readableKeys } from './privileged';
import { worldWritablePaths, writableLunPaths } from './writable';

type Condition = (world: World) => string[];

/** A program's setting, as its files have it. Empty if they don't. */
type Setting = (name: string) => string;

const onMachines =
  (find: (setting: Setting, machine: Machine) => string[]): Condition =>
  (world) =>
    Object.values(world.machines).flatMap((machine) =>
      find((name) => String(factOf(world, machine.name, `setting ${name}`).boot || ''), machine),
    );

const withProperty =
  (property: string, value: string): Condition =>
  (world) =>
    [...clustersByName(world)].flatMap(([name, { cib }]) =>
      isSame(world, String(new Map(clusterEntries(cib)).get(`property ${property}`)), value) ? name : [],
    );

export const withoutFencing = withProperty('stonith-enabled', 'false');

export const ignoringQuorum = withProperty('no-quorum-policy', 'ignore');

export const withAcls = withProperty('enable-acl', 'true');

export const withFenceDevices: Condition = (world) =>
  [...clustersByName(world)].flatMap(([name, { cib }]) =>
    primitivesIn(cib).some((primitive) => primitive.class === 'stonith') ? name : [],
  );

export const waitingForBoth = onMachines((setting) =>
  setting('corosync quorum.two_node') === '1' && setting('corosync quorum.wait_for_all') !== '0'
    ? [setting('corosync totem.cluster_name')]
    : [],
);

export const usingLms = onMachines((setting) =>
  setting('corosync quorum.device.net.algorithm') === 'lms' ? [setting('corosync totem.cluster_name')] : [],
);

export const unstableSbdDisks = onMachines((setting) =>
  setting('sbd SBD_DEVICE')
    .split(';')
    .filter((path) => /^\/dev\/[^/]+$/.test(path)),
);

export const unstableFenceDisks: Condition = (world) =>
  [...clustersByName(world).values()]
    .flatMap(({ cib }) => primitivesIn(cib))
    .filter(({ type }) => type === 'fence_scsi' || type === 'fence_mpath')
    .flatMap(({ parameters }) => parameters.devices?.split(/[\s,]+/) ?? [])
    .filter((path) => /^\/dev\/[^/]+$/.test(path));

export const writeBackLuns = onMachines((_, { lio }) =>
  (lio?.backstores ?? []).flatMap(({ name, attributes }) => (attributes.emulate_write_cache === '1' ? name : [])),
);

export const unprotectedMirrors = onMachines((_, { drbd = {} }) =>
  Object.values(drbd).flatMap(({ name, options: { fencing = 'dont-care', quorum = 'off' } }) =>
    fencing === 'dont-care' && quorum === 'off' ? name : [],
  ),
);

const machinesThat = (fits: (machine: Machine) => boolean) =>
  onMachines((_, machine) => (fits(machine) ? [machine.name] : []));

export const withoutSelinuxAtBoot = machinesThat(
  (machine) => !!profileOf(machine).selinux && configuredMode(machine) !== 'enforcing',
);

/** The machine itself, or else each of its permissive domains, as in `node1 (httpd_t)`. */
export function permissiveParts(machine: Machine): string[] {
  if (modeOf(machine) === 'permissive') return [machine.name];
  return permissiveTypes(machine).map((domain) => `${machine.name} (${domain})`);
}

/** It leaves out the machines of `withoutSelinuxAtBoot`, whose caution says more. */
export const withPermissiveSelinux = onMachines((_, machine) =>
  configuredMode(machine) === 'enforcing' ? permissiveParts(machine) : [],
);

export const withoutFirewall = machinesThat(lacksFirewall);

export const worldWritable = onMachines((_, machine) => worldWritablePaths(machine));

export const writableLuns = onMachines((_, machine) => writableLunPaths(machine));

export const exposedKeys = onMachines((_, machine) => readableKeys(machine));

export const privileged = onMachines((_, machine) => [...privilegedFiles(machine).keys()]);

const enabledAddresses = ({ cib }: Cluster) =>
  configurationOf(childNamed(cib, 'configuration') as Element)
    .services.filter(({ isDisabled }) => !isDisabled)
    .flatMap(addressesOf);

/** The addresses that a stopped cluster would start beside one that runs. A ticket would hold it back. */
export const awaitedTwice: Condition = (world) => {
  const clusters = [...clustersByName(world).values()];
  if (clusters.length < 2) return [];

  const served = clusters.filter(({ nodes }) => nodes.length > 0).flatMap(enabledAddresses);
  const hasTickets = ({ cib }: Cluster) =>
    descendant(cib, 'configuration', 'constraints')?.children.some(({ name }) => name === 'rsc_ticket');

  return clusters
    .filter((cluster) => cluster.nodes.length === 0 && !hasTickets(cluster))
    .flatMap(enabledAddresses)
    .filter((address) => served.includes(address));
};

function isRotated(machine: Machine, log: string): boolean {
  const dropIns = [...filesBelow(machine, '/etc/logrotate.d', () => false)].map(([, { content }]) => content);
  const rules = [readFileIfThere(machine, '/etc/logrotate.conf'), ...dropIns].join('\n').replace(/#.*/g, '');

  return (rules.match(/\/[^\s"'{]+/g) ?? []).some((pattern) =>
    matchesPattern(log, pattern, { extended: false, path: true }),
  );
}

export const unrotatedLogs = onMachines((setting, machine) =>
  [setting('corosync logging.logfile'), setting('pacemaker PCMK_logfile')].filter(
    (log) => log.startsWith('/') && log !== '/dev/null' && !isRotated(machine, log),
  ),
);
