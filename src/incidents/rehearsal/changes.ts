/** What has been changed in a rehearsal, to be taken to the real cluster. */
import { createTwoFilesPatch } from 'diff';
import { clustersOf } from '../../analysis/facts/clusters';
import { COROSYNC_CONF } from '../../corosync/config';
import { entryOf } from '../../kernel/records';
import { readFileIfThere } from '../../machine/files';
import { createPatch } from '../../pacemaker/cib/patch';
import type { Rehearsal } from '../../world/rehearsal';
import type { World } from '../../world/world';
import type { Element } from '../../world/xml';
import { formatXml } from '../../xml/format';
import { element } from '../../xml/new';
import { parseXml, withoutComments } from '../../xml/parse';
import { childNamed, walk } from '../../xml/walk';
import { MASK } from '../secrets';

export interface Changes {
  /** The CIB's configuration and corosync.conf before and after, as a unified diff to read. Empty without changes. */
  readonly difference: string;
  /** The CIB's changes for `cibadmin --patch`. Null if there are none, or if it would write masked values. */
  readonly patch: string | null;
  /** The ids of the elements whose masked values it would write. */
  readonly masked: readonly string[];
}

/** Properties that the daemons write by themselves. */
const AUTOMATIC = /^(dc-version|cluster-infrastructure|cluster-name|have-watchdog|last-lrm-refresh)$/;

/** Null while no node runs Pacemaker, and outside a rehearsal. */
export function changesOf(world: World): Changes | null {
  const [cluster] = clustersOf(world);
  if (!world.rehearsal || !cluster) return null;
  const recorded = recordedCib(world.rehearsal);
  const { realNodeIds = {} } = world.rehearsal;
  const [before, after] = [recorded, cluster.cib].map((cib) =>
    withNodeIds(configurationOf(cib, recorded), realNodeIds),
  ) as [Element, Element];
  const patch = createPatch(before, after, { withoutVersions: true });
  const masked = [...(patch ? walk(patch) : [])].flatMap(({ name, attributes }) =>
    Object.values(attributes).some((value) => value.includes(MASK)) ? (attributes.id ?? name) : [],
  );
  return {
    difference:
      (patch ? differenceOf('cib.xml', formatXml(before), formatXml(after)) : '') +
      differenceOf(
        'corosync.conf',
        world.rehearsal.corosyncConf,
        readFileIfThere(cluster.machine, COROSYNC_CONF) ?? '',
      ),
    patch: patch && masked.length === 0 ? formatXml(patch) : null,
    masked: [...new Set(masked)],
  };
}

const parsed = new WeakMap<Rehearsal, Element>();

function recordedCib(rehearsal: Rehearsal): Element {
  const cib = parsed.get(rehearsal) ?? parseXml(rehearsal.upgradedCib ?? rehearsal.cib);
  parsed.set(rehearsal, cib);
  return cib;
}

/** A CIB with only what an administrator configures. A property set that the daemons have added is left out too. */
function configurationOf(cib: Element, recorded: Element): Element {
  const configuration = withoutComments(childNamed(cib, 'configuration') ?? element('configuration'));
  const known = childNamed(childNamed(recorded, 'configuration') ?? recorded, 'crm_config')?.children ?? [];
  const properties = (section: Element): Element => ({
    ...section,
    children: section.children
      .map((set) => ({
        ...set,
        children: set.children.filter(({ attributes }) => !AUTOMATIC.test(attributes.name ?? '')),
      }))
      .filter((set) => set.children.length > 0 || known.some(({ attributes }) => attributes.id === set.attributes.id)),
  });
  const children = configuration.children.map((section) =>
    section.name === 'crm_config' ? properties(section) : section,
  );
  return element('cib', {}, [{ ...configuration, children }]);
}

/** A patch finds a node by its id, which the copy may have had to replace. */
function withNodeIds(tree: Element, ids: Readonly<Record<string, string>>): Element {
  if (tree.name !== 'node') return { ...tree, children: tree.children.map((child) => withNodeIds(child, ids)) };

  const id = entryOf(ids, tree.attributes.id ?? '');
  return id === undefined ? tree : { ...tree, attributes: { ...tree.attributes, id } };
}

function differenceOf(name: string, before: string, after: string): string {
  if (before === after) return '';
  return createTwoFilesPatch(`recorded/${name}`, `rehearsed/${name}`, before, after, undefined, undefined, {
    context: 2,
  }).replace(/^=+\n/, '');
}
