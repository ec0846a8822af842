/** Claims about properties, defaults, attributes and parameters. They compare the value in effect, by its meaning. */

import { worldFacts } from '../../../analysis/facts/world-facts';
import { entryOf } from '../../../kernel/records';
import { compileFormula } from '../../../lab/expressions/predicate';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import type { Translated } from '../../../text/translated';
import type { Element } from '../../../world/xml';
import { descendant, walk } from '../../../xml/walk';
import { type Claim, type Claims, type ClusterContext, celCall, celSame, celText, having } from './claim';
import { CLAIMS, SECTIONS } from './claim-messages';
import { configuredCorrectly, exists, resourcesIn } from './resource-claims';

interface Setting {
  readonly name: string;
  /** The expression that gives its value. */
  readonly reads: string;
  readonly value: string;
  /** The id of the resource that has it. */
  readonly resource?: string;
  claim(value: string): Pick<Claim, 'text' | 'discreet' | 'repair'> & Partial<Pick<Claim, 'holds'>>;
}

const pairsIn = (element: Element | undefined) =>
  (element ? [...walk(element)] : [])
    .filter(({ name }) => name === 'nvpair')
    .map(({ attributes: { name = '', value = '' } }) => ({ name, value }));

const pairValue = (witness: string, set: string, name: string) =>
  celCall('cibValue', witness, `${set}/nvpair${having({ name })}`, 'value');

const hasText = (owner: string, name: string, value: string): Translated =>
  value === '' ? CLAIMS.noSetting(owner, name) : CLAIMS.setting(owner, name, value);

/** Properties that Pacemaker sets by itself. */
const AUTOMATIC_OPTIONS = ['dc-version', 'have-watchdog', 'cluster-infrastructure', 'cluster-name', 'last-lrm-refresh'];

function* options(configuration: Element, witness: string): Generator<Setting> {
  for (const [section, kind] of Object.entries(SECTIONS))
    for (const { name, value } of pairsIn(descendant(configuration, section)))
      if (!AUTOMATIC_OPTIONS.includes(name))
        yield {
          name,
          value,
          reads: section === 'crm_config' ? celCall('option', name) : pairValue(witness, `//${section}/*`, name),
          claim: (wanted) => ({
            text: CLAIMS.option(kind, name, wanted),
            discreet: {
              subject: name,
              name: section,
              text: CLAIMS.options(kind),
            },
          }),
        };
}

function* nodeSettings(configuration: Element, witness: string): Generator<Setting> {
  // These are claimed as states of the node.
  for (const {
    attributes: { uname = '' },
    children,
  } of descendant(configuration, 'nodes')?.children ?? [])
    for (const set of children)
      for (const { name, value } of pairsIn(set))
        if (name !== 'standby' && name !== 'maintenance')
          yield {
            name: `${uname.split('.')[0]} ${name}`,
            value,
            reads: pairValue(witness, `//node${having({ uname })}/${set.name}`, name),
            claim: (wanted) => ({ text: hasText(uname, name, wanted) }),
          };
}

function* resourceSettings(configuration: Element, witness: string): Generator<Setting> {
  for (const { name: kind, attributes, children } of resourcesIn(configuration)) {
    const { id = '' } = attributes;
    const sets: Record<string, { reader?: string; setter: string }> = {
      instance_attributes: {
        reader: 'parameter',
        setter: `${attributes.class === 'stonith' ? 'stonith' : 'resource'} update`,
      },
      meta_attributes: { reader: 'meta', setter: 'resource meta' },
      utilization: { setter: 'resource utilization' },
    };
    for (const set of children) {
      const { reader, setter } = entryOf(sets, set.name) ?? {};
      for (const { name, value } of setter ? pairsIn(set) : [])
        yield {
          name: `${id} ${name}`,
          value,
          resource: id,
          reads: reader
            ? celCall(reader, id, name)
            : pairValue(witness, `//${kind}${having({ id })}/${set.name}`, name),
          claim: (wanted) => ({
            text: hasText(id, name, wanted),
            discreet: configuredCorrectly(id),
            repair: { when: exists(witness, id), command: `pcs ${setter} ${id} ${quoteIfNeeded(`${name}=${wanted}`)}` },
            ...(kind === 'group' &&
              reader && {
                holds: `${exists(witness, id)} && ${celCall('resources', id)}.all(r, ${celSame(`${reader}(r.id, ${celText(name)})`, wanted)})`,
              }),
          }),
        };
    }
  }
}

const settingsIn = (configuration: Element, witness: string) =>
  [options, nodeSettings, resourceSettings].flatMap((find) => [...find(configuration, witness)]);

/** A setting that the start had and this world lacks must be back at its default. */
export function* settingClaims({ world, witness, configuration, initial }: ClusterContext): Claims {
  const present = settingsIn(configuration, witness);
  const ids = resourcesIn(configuration).map(({ attributes }) => attributes.id);
  const removed = settingsIn(initial ?? configuration, witness)
    .filter(
      ({ reads, resource }) => (!resource || ids.includes(resource)) && !present.some((each) => each.reads === reads),
    )
    .map((setting) => ({
      ...setting,
      value: String(compileFormula(setting.reads).evaluate(worldFacts(world), world)),
    }));
  for (const { name, reads, value, claim } of [...present, ...removed])
    yield { name, holds: celSame(reads, value), ...claim(value) };
}
