import { randomHex } from '../../../kernel/random';
import { AUTH, GROUP_ATTRIBUTES, GROUP_PARAMETERS, isOn } from '../../../servers/lio/settings';
import { closeSessions, EVERYWHERE, ISCSI_PORT, portalText } from '../../../servers/lio/sockets';
import { CONFIGFS, LioError } from '../../../servers/lio/state';
import {
  createGroup,
  createPortal,
  createTarget,
  deleteGroup,
  deletePortal,
  deleteTarget,
  normalWwn,
} from '../../../servers/lio/targets';
import type { PortalGroup, Target } from '../../../world/lio';
import { aclsNode, chapKind, hasSecrets } from './acls';
import { lunsNode } from './luns';
import { type Command, type Context, infoCommand, integer, kernelGroup, type Node } from './node';
import { prefers } from './preferences';
import { savedGroup, savedPortal } from './saved-form';

const folderOf = ({ wwn }: Target, tag: number) => `${CONFIGFS}/iscsi/${wwn}/tpgt_${tag}`;
const tagOf = (word: string) => integer(word.replace(/^tpg/, ''), 'Tag argument must be a number.');
const portalOf = (address: string, port: string) => ({
  address: address.replace(/^\[(.*)\]$/, '$1'),
  port: integer(port),
});

function portalsNode(context: Context, target: Target, group: PortalGroup): Node {
  const { world, machine, out } = context;
  return {
    name: 'portals',
    summary: `Portals: ${group.portals.length}`,
    children: () =>
      group.portals.map((portal) => ({
        name: portalText(portal),
        summary: 'OK',
        healthy: true,
        commands: { info: infoCommand(context, () => savedPortal(portal)) },
      })),
    commands: {
      create: {
        parameters: '[ip_address] [ip_port]',
        help: 'Listens at an address. One that is to have port 3260 for itself needs the portal 0.0.0.0 deleted first.',
        run({ ip_address = EVERYWHERE, ip_port = `${ISCSI_PORT}` }) {
          const portal = portalOf(ip_address, ip_port);
          if (portal.port === ISCSI_PORT) out.info(`Using default IP port ${ISCSI_PORT}`);
          if (portal.address === EVERYWHERE) out.info(`Binding to INADDR_ANY (${EVERYWHERE})`);
          createPortal(world, machine, target, group, portal);
          out.info(`Created network portal ${ip_address}:${portal.port}.`);
          return portalText(portal);
        },
      },
      delete: {
        parameters: 'ip_address ip_port',
        help: 'Listens there no more.',
        values: {
          ip_address: () => group.portals.map(({ address }) => address),
          ip_port: () => [...new Set(group.portals.map(({ port }) => `${port}`))],
        },
        run({ ip_address = '', ip_port = '' }) {
          const portal = portalOf(ip_address, ip_port);
          if (!deletePortal(machine, group, portal))
            throw new LioError(
              `No such NetworkPortal in configfs: ${folderOf(target, group.tag)}/np/${portalText(portal)}`,
            );
          out.info(`Deleted network portal ${ip_address}:${ip_port}`);
        },
      },
    },
  };
}

function groupSummary(group: PortalGroup): Pick<Node, 'summary' | 'healthy'> {
  if (!group.enabled) return { summary: 'disabled', healthy: false };
  const isOpen = isOn(group, 'generate_node_acls');
  if (!isOn(group, 'authentication')) return { summary: `${isOpen ? '' : 'no-'}gen-acls, no-auth` };
  return isOpen
    ? { summary: `gen-acls, tpg-auth, ${chapKind(group.auth)} auth`, healthy: hasSecrets(group.auth) }
    : { summary: 'no-gen-acls, auth per-acl' };
}

function groupNode(context: Context, target: Target, group: PortalGroup): Node {
  const turn = (enabled: boolean, help: string): Command => ({
    help,
    run() {
      context.out.info(
        `The TPGT ${group.enabled === enabled ? 'is already' : 'has been'} ${enabled ? 'enabled' : 'disabled'}.`,
      );
      group.enabled = enabled;
      if (!enabled) closeSessions(context.machine, group);
    },
  });
  return {
    name: `tpg${group.tag}`,
    ...groupSummary(group),
    children: () => [
      aclsNode(context, group, folderOf(target, group.tag)),
      lunsNode(context, group),
      portalsNode(context, target, group),
    ],
    groups: {
      parameter: kernelGroup('parameter', GROUP_PARAMETERS, group.parameters),
      attribute: kernelGroup('attribute', GROUP_ATTRIBUTES, group.attributes),
      auth: kernelGroup('attribute', AUTH, group.auth),
    },
    commands: {
      info: infoCommand(context, () => savedGroup(group)),
      enable: turn(true, 'Takes logins.'),
      disable: turn(false, 'Ends all sessions, and takes no logins.'),
    },
  };
}

function addGroup({ world, machine, out, preferences }: Context, target: Target, tag?: number): string {
  const group = createGroup(target, tag);
  group.enabled = prefers(preferences, 'auto_enable_tpgt');
  out.info(`Created TPG ${group.tag}.`);
  if (prefers(preferences, 'auto_add_default_portal')) {
    try {
      createPortal(world, machine, target, group, { address: EVERYWHERE, port: ISCSI_PORT });
      out.info('Global pref auto_add_default_portal=true');
      out.info(`Created default portal listening on all IPs (${EVERYWHERE}), port ${ISCSI_PORT}.`);
    } catch (error) {
      if (!(error instanceof LioError)) throw error;
      out.info('Default portal not created, TPGs within a target cannot share ip:port.');
    }
  }
  return `tpg${group.tag}`;
}

function targetNode(context: Context, target: Target): Node {
  return {
    name: target.wwn,
    summary: `TPGs: ${target.groups.length}`,
    children: () => target.groups.map((group) => groupNode(context, target, group)),
    commands: {
      info: infoCommand(context, () => ({ fabric: 'iscsi', wwn: target.wwn })),
      create: {
        parameters: '[tag]',
        help: 'Adds a portal group, with portals, LUNs and ACLs of its own.',
        run: ({ tag }) => addGroup(context, target, tag ? tagOf(tag) : undefined),
      },
      delete: {
        parameters: 'tag',
        help: 'Removes a portal group with all that is in it.',
        values: { tag: () => target.groups.map(({ tag }) => `tpg${tag}`) },
        run({ tag = '' }) {
          const group = target.groups.find((each) => each.tag === tagOf(tag));
          if (!group) throw new LioError(`No such TPG in configfs: ${folderOf(target, tagOf(tag))}`);
          deleteGroup(context.machine, target, group);
          context.out.info(`Deleted TPGT ${tagOf(tag)}.`);
        },
      },
    },
  };
}

const FABRIC = [
  'Fabric module name: iscsi',
  `ConfigFS path: ${CONFIGFS}/iscsi`,
  'Allowed WWN types: iqn, naa, eui',
  'Fabric module features: discovery_auth, acls, auth, nps, tpgts',
  'Corresponding kernel module: iscsi_target_mod',
];

export function iscsiNode(context: Context): Node {
  const { world, machine, lio, out } = context;
  const isGuarded = lio.discovery.enable === '1';
  return {
    name: 'iscsi',
    summary: `${isGuarded ? `${chapKind(lio.discovery)} disc auth, ` : ''}Targets: ${lio.targets.length}`,
    healthy: isGuarded ? hasSecrets(lio.discovery) : undefined,
    children: () => lio.targets.map((target) => targetNode(context, target)),
    groups: { discovery_auth: kernelGroup('attribute', { enable: '0', ...AUTH }, lio.discovery) },
    commands: {
      info: infoCommand(context, () => ({}), FABRIC),
      version: {
        help: "Shows the fabric module's version.",
        run: () => out.display('Target fabric module iscsi: Datera Inc. iSCSI Target v4.1.0'),
      },
      create: {
        parameters: '[wwn]',
        help: 'Makes a target with one portal group. Its name is like iqn.2023-02.com.example:disks; without one, one is made up.',
        run({ wwn }) {
          const host = machine.hostname.replace(/\..*|_/g, '');
          const target = createTarget(
            machine,
            wwn ?? `iqn.2003-01.org.linux-iscsi.${host}.x8664:sn.${randomHex(world, 12)}`,
          );
          out.info(`Created target ${target.wwn}.`);
          return `${target.wwn}/${addGroup(context, target)}`;
        },
      },
      delete: {
        parameters: 'wwn',
        help: 'Removes a target with all that is below it, and ends its sessions.',
        values: { wwn: () => lio.targets.map(({ wwn }) => wwn) },
        run({ wwn = '' }) {
          const name = normalWwn(wwn);
          const target = lio.targets.find((each) => each.wwn === name);
          if (!target) throw new LioError(`No such Target in configfs: ${CONFIGFS}/iscsi/${name}`);
          deleteTarget(machine, target);
          out.info(`Deleted Target ${wwn}.`);
        },
      },
    },
  };
}
