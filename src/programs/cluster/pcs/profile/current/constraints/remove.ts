import type { Element } from '../../../../../../world/xml';
import { plural } from '../../../../../kit/text';
import { constraintsOf } from '../../../constraint/common';
import { PcsError } from '../../../errors';
import { quoteList } from '../../../reports';
import { idOf } from '../../../resource/find';
import { command, PcsUsageError } from '../../../router';
import { rulesIn } from './kinds';

function checkIds(ids: readonly string[]): void {
  if (ids.length === 0) throw new PcsUsageError();
  const twice = [...new Set(ids.filter((id, at) => ids.indexOf(id) !== at))];
  if (twice.length > 0) throw new PcsError(`duplicate ${plural(twice, 'argument')}: ${quoteList(twice)}`);
}

function requireAmong(ids: readonly string[], elements: readonly Element[], what: string): void {
  const missing = ids.filter((id) => !elements.some((each) => idOf(each) === id));
  if (missing.length > 0) throw new PcsError(`Unable to find ${what}: ${quoteList(missing)}`);
}

/** `pcs constraint delete`. A constraint goes with its last rule. */
export const removeById = command('-f', async (pcs, ids) => {
  checkIds(ids);
  const cib = await pcs.cib();
  const section = constraintsOf(cib);
  requireAmong(ids, [...section.children, ...section.children.flatMap(rulesIn)], 'constraints or constraint rules');
  const isNamed = (element: Element) => ids.includes(idOf(element));
  const kept = section.children.filter((each) => !isNamed(each));
  const emptied = kept.filter((each) => rulesIn(each).length > 0 && rulesIn(each).every(isNamed));
  section.children = kept.filter((each) => !emptied.includes(each));
  if (emptied.length > 0) {
    pcs.note(`Removing dependant ${plural(emptied, 'element')}:`);
    pcs.note(`  Location ${plural(emptied, 'constraint')}: ${quoteList(emptied.map(idOf))}`);
  }
  const references = section.children.flatMap((constraint) => {
    const rules = rulesIn(constraint).filter(isNamed);
    constraint.children = constraint.children.filter((child) => !rules.includes(child));
    return rules.map((rule) => `  Rule '${idOf(rule)}' from:\n    Location constraint: '${idOf(constraint)}'`);
  });
  if (references.length > 0) pcs.note(['Removing references:', ...references].join('\n'));
  await pcs.push(cib);
});

/** `pcs constraint location delete`. */
export const removeLocations = command('-f', async (pcs, ids) => {
  pcs.deprecated(
    "This command is deprecated and will be removed. Please use 'pcs constraint delete' or 'pcs constraint remove' instead.",
  );
  checkIds(ids);
  const cib = await pcs.cib();
  const section = constraintsOf(cib);
  const locations = section.children.filter((each) => each.name === 'rsc_location');
  requireAmong(ids, locations, 'location constraints');
  section.children = section.children.filter((each) => !ids.includes(idOf(each)));
  await pcs.push(cib);
});

/** `pcs constraint colocation delete`. */
export const removeColocations = command('-f', async (pcs, [source, target, ...rest]) => {
  if (source === undefined || target === undefined || rest.length > 0) throw new PcsUsageError();
  const cib = await pcs.cib();
  const section = constraintsOf(cib);
  const between = (first: string, second: string) =>
    section.children.filter(({ attributes }) => attributes.rsc === first && attributes['with-rsc'] === second);
  const reversed = source === target ? [] : between(target, source);
  const found = [...between(source, target), ...reversed];
  if (found.length === 0) {
    throw new PcsError(
      `Unable to find colocation constraint with source resource '${source}' and target resource '${target}'`,
    );
  }
  if (reversed.length > 0) {
    // The spelling is the real message's.
    pcs.deprecated(
      'Removing colocation constraint with interchanged source resource id and targert resource id. This behavior is deprecated and will be removed.',
    );
  }
  section.children = section.children.filter((each) => !found.includes(each));
  await pcs.push(cib);
});
