import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import type { Lab } from '../../../src/lab/format/model';
import { missingHints } from '../../../src/lab/prover/missing-hints';

const catalogue = labCatalogue();
const labs = await Promise.all([...catalogue.labs, ...catalogue.parts].map(({ id }) => catalogue.lab(id)));

/** An exam, a lab that locks its hints and a step's slides offer no help. */
const isPractice = ({ hasHints, findsCauses, part }: Lab) => part?.kind !== 'slides' && (hasHints || findsCauses);

test.each(labs.filter(isPractice))('$id has a hint for every visible goal, trial and promise', (lab) => {
  expect(missingHints(lab).map(({ message }) => message.en)).toEqual([]);
});
