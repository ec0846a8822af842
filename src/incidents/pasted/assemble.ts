/** Makes a CIB of definitions. What is incomplete, or refers to something that the text lacks, is left out. */

import type { Element } from '../../world/xml';
import { formatXmlLine } from '../../xml/format';
import { element } from '../../xml/new';
import { walk } from '../../xml/walk';
import { type Definition, SECTIONS } from './draft';
import type { Line } from './lines';

const RESOURCES = /^(?:primitive|template|group|clone|master|bundle)$/;
const REFERENCES = /^(?:resource|obj)_ref$/;
const WITHOUT_ID = /^(?:operations|docker|podman|rkt|network|storage|lifetime|select\w*|#.*)$/;
/** The schema demands the first four sections, even if they are empty. */
const REQUIRED_SECTIONS = 4;

const partsOf = (definitions: readonly Definition[]) => definitions.flatMap((each) => [...walk(each.element)]);

export function assemble(given: readonly Definition[]): { cib: Element; lost: Line[] } {
  const lost: Line[] = [];
  let kept = distinct(given.filter(({ section }) => section !== 'nodes'));
  // Constraints refer to tags, tags to resources, and resources to templates.
  for (let pass = 0; pass < 4; pass++) {
    const ids = new Set(partsOf(kept).flatMap(({ name, attributes }) => (REFERENCES.test(name) ? [] : attributes.id)));
    kept = kept.filter((each) => {
      const isSound = [...walk(each.element)].every(
        (part) => isComplete(part) && referencesOf(part).every((id) => ids.has(id)),
      );
      if (!isSound) lost.push(each.line);
      return isSound;
    });
  }
  kept = [...nodesOf(given), ...kept];
  nameParts(kept);
  const sections = SECTIONS.map((name) =>
    element(
      name,
      {},
      kept.flatMap((each) => (each.section === name ? each.element : [])),
    ),
  );
  const configuration = element(
    'configuration',
    {},
    sections.filter(({ children }, at) => at < REQUIRED_SECTIONS || children.length > 0),
  );
  const schema = partsOf(kept).some(isOfPacemaker1) ? 'pacemaker-2.10' : 'pacemaker-3.9';
  const versions = { 'validate-with': schema, admin_epoch: '0', epoch: '0', num_updates: '0' };
  return { cib: element('cib', versions, [configuration, element('status')]), lost };
}

/** Such a configuration gets an old schema, whose upgrade translates the options that were removed since. */
const isOfPacemaker1 = ({ name: kind, attributes: { name = '', value = '', requires } }: Element) =>
  kind === 'op'
    ? requires !== undefined
    : /^(?:default[-_](?:resource|action)|is[-_]managed[-_]default)|^(?:resource_stickiness|target_role|is_managed)$/.test(
        name,
      ) ||
      (name === 'dc-version' && /^[01]\./.test(value));

/** Of a definition that was printed twice the later counts, and a member that was also printed by itself stays a member. */
function distinct(definitions: readonly Definition[]): Definition[] {
  const inner = definitions.flatMap((each) => [...walk(each.element)].slice(1));
  const members = new Set(inner.flatMap(({ name, attributes }) => (RESOURCES.test(name) ? attributes.id : [])));
  const keyOf = ({ section, element: own }: Definition) => `${section} ${own.attributes.id ?? formatXmlLine(own)}`;
  return [...new Map(definitions.map((each) => [keyOf(each), each])).values()].filter(
    (each) => each.section !== 'resources' || !members.has(each.element.attributes.id),
  );
}

function isComplete({ name, attributes, children }: Element): boolean {
  if (/^(?:group|clone|master)$/.test(name)) return children.some((child) => RESOURCES.test(child.name));
  if (name === 'bundle') return children.some((child) => child.attributes.image);
  if (name === 'primitive') return Boolean(attributes.template ?? (attributes.class && attributes.type));
  if (name === 'rsc_location') return 'node' in attributes || children.some((child) => child.name === 'rule');
  if (name === 'rsc_ticket') return 'ticket' in attributes;
  if (name === 'rsc_colocation') return 'score' in attributes || children.length > 0;
  const needsChildren = /^(?:rule|resource_set|tag)$/.test(name) || attributes.operation === 'date_spec';
  return !needsChildren || children.length > 0 || 'id-ref' in attributes;
}

function referencesOf({ name, attributes }: Element): string[] {
  const { id, rsc, first, then, template } = attributes;
  const ids = REFERENCES.test(name) ? [id] : [rsc, attributes['with-rsc'], first, then, template, attributes['id-ref']];
  return ids.filter((each) => each !== undefined);
}

/** pcs names a node in several sections, without its id, and lists remote nodes among the others. */
function nodesOf(definitions: readonly Definition[]): Definition[] {
  const remotes = new Set(
    partsOf(definitions).flatMap(({ attributes: { id, provider, type, name, value } }) =>
      name === 'remote-node' ? value : provider === 'pacemaker' && type === 'remote' ? id : [],
    ),
  );
  const mentions = definitions.filter(({ section }) => section === 'nodes');
  return [...Map.groupBy(mentions, (each) => each.element.attributes.uname ?? '')].map(([uname, own]) => {
    const known = { id: uname, ...(remotes.has(uname) && { type: 'remote' }) };
    const attributes = own.reduce<Record<string, string>>(
      (all, each) => Object.assign(all, each.element.attributes),
      known,
    );
    return {
      ...(own[0] as Definition),
      element: element(
        'node',
        attributes,
        own.flatMap((each) => each.element.children),
      ),
    };
  });
}

/** Gives an id to each element whose own was not printed, or was printed twice because it is shared. */
function nameParts(definitions: readonly Definition[]): void {
  const taken = new Set(partsOf(definitions).map(({ attributes }) => attributes.id));
  const seen = new Set<string>();
  let count = 0;
  const name = (part: Element, parent: string) => {
    const { attributes } = part;
    const keepsId = part.name === 'node' || [RESOURCES, REFERENCES, WITHOUT_ID].some((kind) => kind.test(part.name));
    if (!keepsId && !('id-ref' in attributes) && (attributes.id === undefined || seen.has(attributes.id))) {
      const stem = `${parent}-${attributes.name ?? attributes.rsc ?? attributes.first ?? part.name}`.replace(
        /[^\w.-]/g,
        '_',
      );
      attributes.id = stem;
      while (taken.has(attributes.id)) attributes.id = `${stem}-${++count}`;
      taken.add(attributes.id);
    }
    if (!keepsId && attributes.id) seen.add(attributes.id);
    for (const child of part.children)
      name(child, part.name === 'node' ? `nodes-${attributes.id}` : (attributes.id ?? parent));
  };
  for (const each of definitions)
    name(each.element, each.section === 'constraints' ? each.element.name.slice(4) : each.section);
}
