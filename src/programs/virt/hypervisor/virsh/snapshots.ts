import { domainName } from '../../../../machine/domain';
import { deleteSnapshot, makeCurrent } from '../../../../machine/snapshots';
import type { Machine, MachineSnapshot } from '../../../../world/machine';
import type { Element } from '../../../../world/xml';
import { element, textElement } from '../../../../xml/new';
import { formatDate } from '../../../system/coreutils/dates';
import { domainState, isOn } from '../domains';
import { parseDocument, textOf } from '../libvirt/definition';
import { disksOf } from '../libvirt/devices';
import { destroyDomain, onDomain } from '../libvirt/domain';
import { definitionOf } from '../libvirt/domain-xml';
import { attempt, LibvirtError } from '../libvirt/errors';
import { guestAgentError } from '../libvirt/guest-agent';
import { createSnapshot, descendantsOf, findSnapshot, revertTo } from '../libvirt/snapshot';
import {
  type Answer,
  byName,
  type Call,
  type Commands,
  done,
  exclusive,
  facts,
  fileText,
  lines,
  listing,
  ofDomain,
  passes,
  yesNo,
} from './command';
import { dump, edit } from './xml';

const stateOf = ({ state, external }: MachineSnapshot) =>
  !isOn(state) ? 'shutoff' : external ? 'disk-snapshot' : domainState(state);
const childrenOf = (guest: Machine, name: string | null) =>
  guest.snapshots.filter(({ parent }) => parent === name).sort(byName);

/** The snapshot that an operand, or `--current`, means. */
function chosen(guest: Machine, { args }: Call, option = 'snapshotname'): MachineSnapshot {
  exclusive(args, option, 'current');
  if (args.has(option)) return findSnapshot(guest, args.get(option));
  if (!args.has('current')) throw new LibvirtError('--snapshotname or --current is required');
  const own = guest.snapshots.find((entry) => entry.current);
  if (!own) throw new LibvirtError('Domain snapshot not found: the domain does not have a current snapshot');
  return own;
}

function parseSnapshot(text: string): Element {
  const root = parseDocument(text, 'domain_snapshot');
  if (root.name !== 'domainsnapshot')
    throw new LibvirtError(`XML error: expecting root element of 'domainsnapshot', not '${root.name}'`);
  return root;
}

async function create(guest: Machine, { libvirt, args }: Call, wish: Element): Promise<Answer> {
  if (args.has('print-xml')) return dump(wish, args);
  if (args.has('quiesce')) throw guestAgentError(libvirt.host, guest);
  if (args.has('live'))
    throw new LibvirtError(
      'Operation not supported: live snapshot creation is supported only during full system snapshots',
    );
  const name = textOf(wish, 'name') || String(Math.floor((libvirt.world.epoch + libvirt.world.now) / 1000));
  await createSnapshot(libvirt, guest.name, {
    name,
    description: textOf(wish, 'description'),
    diskOnly: args.has('disk-only'),
  });
  if (args.has('no-metadata')) onDomain(libvirt, guest.name, (site) => deleteSnapshot(site.guest, name));
  if (args.has('halt') && isOn(guest)) await destroyDomain(libvirt, guest);
  return { done: `Domain snapshot ${name} created${args.has('xmlfile') ? ` from '${args.get('xmlfile')}'` : ''}` };
}

const createAs = ofDomain((guest, call) =>
  create(
    guest,
    call,
    element(
      'domainsnapshot',
      {},
      ['name', 'description'].filter(call.args.has).map((name) => textElement(name, call.args.get(name))),
    ),
  ),
);

const createFromFile = ofDomain((guest, call) =>
  create(
    guest,
    call,
    call.args.has('xmlfile')
      ? parseSnapshot(fileText(call.process, call.args.get('xmlfile')))
      : element('domainsnapshot'),
  ),
);

function branches(guest: Machine, name: string, indent: string): string[] {
  const children = childrenOf(guest, name);
  if (children.length === 0) return [];
  const below = children.flatMap((child) => {
    const isLast = child === children.at(-1);
    const further = branches(guest, child.name, `${indent}  ${isLast ? ' ' : '|'} `);
    return [`${indent}  +- ${child.name}`, ...(further.length === 0 && isLast ? [`${indent}    `] : further)];
  });
  return [`${indent}  |`, ...below];
}

const list = ofDomain((guest, call) => {
  const { process, libvirt, args } = call;
  exclusive(args, 'tree', 'name', 'parent', 'roots');
  const from = args.has('from') || args.has('current') ? chosen(guest, call, 'from') : undefined;
  if (args.has('tree'))
    return lines((from ? [from] : childrenOf(guest, null)).flatMap(({ name }) => [name, ...branches(guest, name, '')]));
  const shown = (
    from ? (args.has('descendants') ? descendantsOf : childrenOf)(guest, from.name) : guest.snapshots
  ).filter(({ name, parent, state, external }) => {
    const leaves = childrenOf(guest, name).length === 0;
    const states = { inactive: !isOn(state), active: isOn(state) && !external, 'disk-only': isOn(state) && external };
    return passes(
      args,
      { roots: !parent },
      { leaves, 'no-leaves': !leaves },
      { metadata: true, 'no-metadata': false },
      states,
      { external, internal: !external },
    );
  });
  if (!args.has('topological')) shown.sort(byName);
  if (args.has('name')) return lines(shown.map(({ name }) => name));
  const rows = shown.map((each) => [
    each.name,
    formatDate(process, libvirt.world.epoch + each.createdAt, '%Y-%m-%d %H:%M:%S %z'),
    stateOf(each),
    each.parent ?? '',
  ]);
  const columns = (row: string[]) => row.slice(0, args.has('parent') ? 4 : 3);
  return listing(call, columns(['Name', 'Creation Time', 'State', 'Parent']), rows.map(columns));
});

const info = ofDomain((guest, call) => {
  const snapshot = chosen(guest, call);
  return facts([
    ['Name', snapshot.name],
    ['Domain', domainName(guest)],
    ['Current', yesNo(snapshot.current)],
    ['State', stateOf(snapshot)],
    ['Location', snapshot.external ? 'external' : 'internal'],
    ['Parent', snapshot.parent ?? '-'],
    ['Children', String(childrenOf(guest, snapshot.name).length)],
    ['Descendants', String(descendantsOf(guest, snapshot.name).length)],
    ['Metadata', 'yes'],
  ]);
});

function xmlOf({ libvirt: { world, host } }: Call, snapshot: MachineSnapshot): Element {
  const { name, description, parent, createdAt, state, external } = snapshot;
  const domain = definitionOf(host, state);
  return element('domainsnapshot', {}, [
    textElement('name', name),
    ...(description === '' ? [] : [textElement('description', description)]),
    textElement('state', stateOf(snapshot)),
    ...(parent === null ? [] : [element('parent', {}, [textElement('name', parent)])]),
    textElement('creationTime', String(Math.floor((world.epoch + createdAt) / 1000))),
    element('memory', { snapshot: isOn(state) && !external ? 'internal' : 'no' }),
    element(
      'disks',
      {},
      disksOf(domain).map(({ target, shared }) =>
        element('disk', { name: target, snapshot: shared ? 'no' : external ? 'external' : 'internal' }),
      ),
    ),
    domain,
  ]);
}

const current = ofDomain((guest, call) => {
  exclusive(call.args, 'name', 'snapshotname');
  if (call.args.has('snapshotname')) {
    const { name } = chosen(guest, call);
    onDomain(call.libvirt, guest.name, (site) => makeCurrent(site.guest, name));
    return { done: `Snapshot ${name} set as current` };
  }
  const own = guest.snapshots.find((snapshot) => snapshot.current);
  if (!own) throw new LibvirtError(`domain '${domainName(guest)}' has no current snapshot`);
  return call.args.has('name') ? own.name : dump(xmlOf(call, own), call.args);
});

const editSnapshot = ofDomain(async (guest, call) => {
  const snapshot = chosen(guest, call);
  const isChanged = await edit(
    call.process,
    () => xmlOf(call, snapshot),
    (text) => {
      const root = parseSnapshot(text);
      if (textOf(root, 'name') !== snapshot.name)
        throw new LibvirtError(`Must use --rename or --clone to change ${snapshot.name} to ${textOf(root, 'name')}`);
      onDomain(call.libvirt, guest.name, (site) => {
        findSnapshot(site.guest, snapshot.name).description = textOf(root, 'description');
      });
    },
  );
  return done(`Snapshot ${snapshot.name} ${isChanged ? 'edited' : 'XML configuration not changed'}.`);
});

const revert = ofDomain(async (guest, call) => {
  const snapshot = chosen(guest, call);
  const wanted = (['running', 'paused'] as const).filter(call.args.has);
  await attempt(`Failed to revert snapshot ${snapshot.name}`, () => {
    if (wanted.length > 1)
      throw new LibvirtError(
        "Flags 'VIR_DOMAIN_SNAPSHOT_REVERT_RUNNING' and 'VIR_DOMAIN_SNAPSHOT_REVERT_PAUSED' are mutually exclusive",
      );
    return revertTo(call.libvirt, guest.name, snapshot, wanted[0]);
  });
  return done(`Domain snapshot ${snapshot.name} reverted`);
});

const remove = ofDomain(async (guest, call) => {
  const { process, libvirt, args } = call;
  const snapshot = chosen(guest, call);
  const below = args.has('children') || args.has('children-only') ? descendantsOf(guest, snapshot.name) : [];
  const gone = args.has('children-only') ? below : [snapshot, ...below];
  const external = !args.has('metadata') && gone.find((each) => each.external);
  if (external) {
    const which =
      external.parent && !findSnapshot(guest, external.parent).external
        ? 'that has internal snapshot as parent'
        : 'without --metadata';
    throw new LibvirtError(
      `Failed to delete snapshot ${snapshot.name}`,
      `Operation not supported: deleting external snapshot ${which} not supported`,
    );
  }
  await process.sleep(300);
  onDomain(libvirt, guest.name, (site) => {
    for (const { name } of gone) deleteSnapshot(site.guest, name);
  });
  return done(`Domain snapshot ${snapshot.name} ${args.has('children-only') ? 'children deleted' : 'deleted'}`);
});

const parentOf = ofDomain((guest, call) => {
  const { name, parent } = chosen(guest, call);
  if (parent === null) throw new LibvirtError(`snapshot '${name}' has no parent`);
  return parent;
});

const HOW = '[--no-metadata] [--halt] [--disk-only] [!--reuse-external] [--quiesce] [--atomic] [--live] [--validate]';
const WHICH = '<domain> [--snapshotname <string>] [--current]';

export const snapshotCommands: Commands = {
  [`snapshot-create <domain> [--xmlfile <string>] [!--redefine] [!--current] ${HOW}  Take a snapshot`]: createFromFile,
  [`snapshot-create-as <domain> [--name <string>] [--description <string>] [--print-xml] ${HOW} [!--memspec <string>] [[!--diskspec] <string>]...  Take a snapshot with a name`]:
    createAs,
  'snapshot-current <domain> [--name] [--security-info] [--snapshotname <string>]  Show the current snapshot': current,
  [`snapshot-delete ${WHICH} [--children] [--children-only] [--metadata]  Delete a snapshot`]: remove,
  'snapshot-dumpxml <domain> <snapshotname> [--security-info] [--xpath <string>] [--wrap]  Show the definition of a snapshot':
    ofDomain((guest, call) => dump(xmlOf(call, chosen(guest, call)), call.args)),
  [`snapshot-edit ${WHICH} [!--rename] [!--clone]  Change the description of a snapshot`]: editSnapshot,
  [`snapshot-info ${WHICH}  Show what a snapshot is`]: info,
  'snapshot-list <domain> [--parent] [--roots] [--leaves] [--no-leaves] [--metadata] [--no-metadata] [--inactive] [--active] [--disk-only] [--internal] [--external] [--tree] [--from <string>] [--current] [--descendants] [--name] [--topological]  Show the snapshots of a domain':
    list,
  [`snapshot-parent ${WHICH}  Show what a snapshot was taken after`]: parentOf,
  [`snapshot-revert ${WHICH} [--running] [--paused] [--force] [--reset-nvram]  Go back to a snapshot`]: revert,
};
