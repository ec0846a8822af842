/** Finds the settings in force that are not simulated, although they could decide a failover. Load it with `import()`. */
import { parameterTable } from '../../agents/parameter-support';
import { FENCE_PARAMETERS } from '../../agents/stonith/parameter-support';
import { hasUnsimulatedFenceAgent } from '../../agents/stonith/simulated';
import { COROSYNC_SECTIONS, COROSYNC_SETTINGS, settingsBy } from '../../corosync/setting-support';
import { recover } from '../../kernel/expected-errors';
import { namesIn, type Setting, type SupportTable, unsimulatedAmong } from '../../kernel/support';
import { profileOf } from '../../machine/distribution/profile';
import { behaviourOf } from '../../machine/service';
import { unsimulatedUnitSettings } from '../../machine/systemd/setting-support';
import { UnitDefinition } from '../../machine/unitfile';
import { findSection } from '../../pacemaker/cib/sections';
import { META_ATTRIBUTES, pairsBelow } from '../../pacemaker/controller/option-support';
import { Config as MultipathConfig } from '../../programs/storage/dm-multipath/config';
import { MULTIPATH_SETTINGS } from '../../programs/storage/dm-multipath/setting-support';
import { DRBD_SETTINGS } from '../../programs/storage/drbd/setting-support';
import { LVM_SETTINGS, realSettings } from '../../programs/storage/lvm/setting-support';
import { DOMAIN_SETTINGS, settingsIn } from '../../programs/virt/hypervisor/libvirt/setting-support';
import { ISCSI_SETTINGS } from '../../servers/iscsid/setting-support';
import { sessionsOf } from '../../servers/iscsid/state';
import { exportTable } from '../../servers/nfs/access';
import { EXPORT_OPTIONS, relevantOptions, settingOf } from '../../servers/nfs/exports';
import { ConfigError, Config as LvmConfig } from '../../storage/lvm/config';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { walk } from '../../xml/walk';

export interface DecisiveSetting {
  readonly machine: string;
  /** The setting and its place, in English: `on-io-error in the DRBD resource r0`. */
  readonly what: string;
}

type Source = (machine: Machine, world: World) => string[];

const isDecisive = (table: SupportTable, name: string) => namesIn(table.decisive).includes(name);

const among = (table: SupportTable, settings: Iterable<Setting>, place: string) =>
  unsimulatedAmong(table, settings).flatMap((name) => (isDecisive(table, name) ? `${name} in ${place}` : []));

const corosync: Source = (machine) => {
  const entries = machine.corosync?.settings.entries ?? [];
  return [
    ...among(COROSYNC_SETTINGS, settingsBy('key', entries), 'corosync.conf'),
    ...among(COROSYNC_SECTIONS, settingsBy('section', entries), 'corosync.conf'),
  ];
};

const resources: Source = (machine, world) => {
  const { pacemaker } = machine;
  const section = pacemaker?.cib && findSection(pacemaker.cib, 'configuration');
  return [...(section ? walk(section) : [])].flatMap(({ name, attributes, children }) => {
    const { id, provider, type = '' } = attributes;
    const pairs = (kind: string) => children.filter((child) => child.name === kind).flatMap(pairsBelow);
    if (name !== 'primitive') return [];
    if (attributes.class === 'stonith' && hasUnsimulatedFenceAgent(machine, type)) return `the agent ${type} of ${id}`;

    return [
      ...among(
        type.startsWith('fence_') ? FENCE_PARAMETERS : parameterTable(world, `ocf:${provider}:${type}`),
        pairs('instance_attributes'),
        `the parameters of ${id}`,
      ),
      ...among(META_ATTRIBUTES, pairs('meta_attributes'), `the meta attributes of ${id}`),
    ];
  });
};

const units: Source = (machine) =>
  Object.entries(machine.units).flatMap(([unit, { loaded }]) => {
    // A simulated daemon behaves as its packaged unit says.
    const isPackaged = loaded?.path.startsWith(profileOf(machine).systemd.vendorUnitPath) && behaviourOf(unit);
    const own = new UnitDefinition(loaded?.texts.slice(isPackaged ? 1 : 0) ?? []);
    return unsimulatedUnitSettings(own).flatMap(({ name, table }) =>
      isDecisive(table, name) ? `${name} in ${unit}` : [],
    );
  });

const drbd: Source = (machine) =>
  Object.values(machine.drbd ?? {}).flatMap(({ name, options }) =>
    among(DRBD_SETTINGS, Object.entries(options), `the DRBD resource ${name}`),
  );

const iscsi: Source = (machine) =>
  sessionsOf(machine).flatMap(({ settings }) =>
    among(ISCSI_SETTINGS, Object.entries(settings), 'an iSCSI node record'),
  );

const multipath: Source = (machine) =>
  among(MULTIPATH_SETTINGS, new MultipathConfig(machine).settings, 'multipath.conf');

const lvm: Source = (machine) =>
  recover(ConfigError, [], () => among(LVM_SETTINGS, realSettings(new LvmConfig(machine).given), 'lvm.conf'));

const nfs: Source = (machine) =>
  exportTable(machine).flatMap((entry) =>
    among(EXPORT_OPTIONS, relevantOptions(machine, entry).map(settingOf), `the export ${entry.path}`),
  );

const guests: Source = ({ libvirt }) =>
  Object.values(libvirt?.domains ?? {}).flatMap(({ name, domain }) => {
    const definition = domain?.live ?? domain?.config;
    return definition ? among(DOMAIN_SETTINGS, settingsIn(definition), `the domain ${name}`) : [];
  });

const SOURCES = [corosync, resources, units, drbd, iscsi, multipath, lvm, nfs, guests];

/** One entry for each setting on each running machine. */
export function decisiveSettings(world: World): DecisiveSetting[] {
  return Object.values(world.machines)
    .filter(({ power }) => power === 'running')
    .flatMap((machine) =>
      [...new Set(SOURCES.flatMap((source) => source(machine, world)))].map((what) => ({
        machine: machine.name,
        what,
      })),
    );
}
