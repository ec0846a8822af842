import {
  ACL_ATTRIBUTES,
  BACKSTORE_ATTRIBUTES,
  GROUP_ATTRIBUTES,
  GROUP_PARAMETERS,
  isOn,
  settingsOf,
} from '../../../servers/lio/settings';
import type { Acl, Backstore, Lio, Lun, MappedLun, Portal, PortalGroup, Settings } from '../../../world/lio';

// The target's objects as saveconfig.json has them.

export const ALUA_GROUP = 'default_tg_pt_gp';

const numbers = (...all: Settings[]) =>
  Object.fromEntries(all.flatMap(Object.entries).map(([name, value]) => [name, Number(value)]));

const ALUA = settingsOf(`alua_access_state=0 alua_access_status=0 alua_access_type=3 alua_support_active_nonoptimized=1
  alua_support_active_optimized=1 alua_support_offline=1 alua_support_standby=1 alua_support_transitioning=1
  alua_support_unavailable=1 alua_write_metadata=0 implicit_trans_secs=0 nonop_delay_msecs=100 preferred=0 tg_pt_gp_id=0
  trans_delay_msecs=0`);

export function savedSecrets(prefix: string, auth: Settings): object {
  return Object.fromEntries(
    Object.entries(auth).map(([name, value]) =>
      name === 'enable' ? [`${prefix}_enable_auth`, true] : [`${prefix}_${name}`, value],
    ),
  );
}

export function savedBackstore(backstore: Backstore): object {
  const { name, plugin, path: dev, size, serial: wwn, readOnly, nullio } = backstore;
  const write_back = isOn(backstore, 'emulate_write_cache');
  const own = {
    fileio: { aio: false, dev, size, write_back, wwn },
    block: { dev, readonly: !!readOnly, write_back, wwn },
    pscsi: { dev },
    ramdisk: { size, wwn, ...(nullio && { nullio }) },
  };
  return {
    name,
    plugin,
    ...own[plugin],
    alua_tpgs: [{ ...numbers(ALUA), name: ALUA_GROUP }],
    attributes: numbers(BACKSTORE_ATTRIBUTES, backstore.attributes),
  };
}

export const savedLun = ({ alias, index, backstore }: Lun): object => ({
  alias,
  alua_tg_pt_gp_name: ALUA_GROUP,
  index,
  storage_object: `/backstores/${backstore}`,
});
export const savedMapping = ({ alias, index, lun, readOnly }: MappedLun): object => ({
  alias,
  index,
  tpg_lun: lun,
  write_protect: !!readOnly,
});
export const savedPortal = ({ address, port }: Portal): object => ({
  ip_address: address.includes(':') ? `[${address}]` : address,
  iser: false,
  offload: false,
  port,
});

const savedAcl = ({ wwn, tag, attributes, auth, luns }: Acl) => ({
  attributes: numbers(ACL_ATTRIBUTES, attributes),
  ...savedSecrets('chap', auth),
  mapped_luns: luns.map(savedMapping),
  node_wwn: wwn,
  ...(tag !== undefined && { tag }),
});

export function savedGroup(group: PortalGroup): object {
  return {
    attributes: numbers(GROUP_ATTRIBUTES, group.attributes),
    ...savedSecrets('chap', group.auth),
    enable: group.enabled,
    luns: group.luns.map(savedLun),
    node_acls: group.acls.map(savedAcl),
    parameters: { ...GROUP_PARAMETERS, ...group.parameters },
    portals: group.portals.map(savedPortal),
    tag: group.tag,
  };
}

export function savedText({ backstores, targets, discovery }: Lio): string {
  const saved = {
    fabric_modules: discovery.enable ? [{ name: 'iscsi', ...savedSecrets('discovery', discovery) }] : [],
    storage_objects: backstores.map(savedBackstore),
    targets: targets.map(({ wwn, groups }) => ({
      fabric: 'iscsi',
      parameters: { cmd_completion_affinity: '-1' },
      tpgs: groups.map(savedGroup),
      wwn,
    })),
  };
  const sorted = (_: string, value: unknown) =>
    value && typeof value === 'object' && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value;
  return `${JSON.stringify(saved, sorted, 2)}\n`;
}
