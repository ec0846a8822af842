import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { labCatalogue, readLabFiles } from '../../src/cli/labs';
import { findsSlip } from '../../src/explain/slip/in-script';
import type { LabFiles } from '../../src/lab/format/files';
import { checkLab } from '../../src/lab/prover/check';
import type { Demand } from '../../src/lab/prover/demands';
import { listFolder } from '../../tools/folders';
import { expectKnownDifferences } from '../conformance/known-differences';

const FOLDER = 'test/cases/grading';
const NO_EFFECT = 'the attempt did not have its effect';
const SLOW = { timeout: 900_000 };

const course = labCatalogue();

const attempts = listFolder(FOLDER).flatMap((file) => {
  const [name, lab, kind] = /^([\w-]+)\.(right|wrong|slip)\.[\w-]+(?=\.sh$)/.exec(file) ?? [];
  return name && lab ? { name, lab, kind, script: readFileSync(join(FOLDER, file), 'utf8') } : [];
});

/** A lab without its near misses, symptoms and further solutions, and with some fields replaced. */
async function copyOf(lab: string, fields: (definition: { goals: { level?: string }[] }) => object): Promise<LabFiles> {
  const files = await course.files(lab);
  const definition = parse(files['lab.yaml'] ?? '', { merge: true, maxAliasCount: -1 });
  const kept = Object.entries(files)
    .filter(([path]) => !/^(wrong\/|solution-)/.test(path))
    // The texts must not place goals that the copy no longer has.
    .map(([path, text]) => [path, path.endsWith('.md') ? text.replace(/^<!-- goals:.*-->\n/gm, '') : text]);
  const changed = { ...definition, symptoms: undefined, ...fields(definition) };
  return { ...Object.fromEntries(kept), 'lab.yaml': stringify(changed, { aliasDuplicateObjects: false }) };
}

/** A goal that is met if the script did what it set out to do. */
function witnessOf(script: string) {
  const [, machine = 'node1', run = 'true'] = /^# witness: (\S+)# (.*)$/m.exec(script) ?? [];
  const check = { probe: { machine, run, limit: 200 }, otherwise: { ko: NO_EFFECT, en: NO_EFFECT } };
  return { id: 'witness', text: { ko: 'witness', en: 'witness' }, checks: [check] };
}

async function findingsOf(id: string, files: LabFiles, only: Demand[]) {
  const { findings } = await checkLab(Promise.resolve(files), {
    id,
    seed: 1,
    only,
    findsSlip,
    find: (other) => course.lab(other),
  });
  expect(findings.filter(({ kind, holds }) => kind === 'read' && !holds)).toEqual([]);
  return findings;
}

for (const { name, lab, kind, script } of attempts.filter(({ kind }) => kind !== 'slip'))
  test(`${name} is ${kind === 'right' ? 'accepted' : 'refused'}`, SLOW, async () => {
    const files = await copyOf(lab, ({ goals }) => ({
      hints: [],
      unaided: true,
      goals: [...goals.filter(({ level }) => level !== 'extended'), witnessOf(script)],
    }));
    const findings = await findingsOf(lab, { ...files, 'solution.sh': script }, ['solution', 'exam']);
    const goals = findings.find((finding) => finding.kind === 'solution');
    expect(goals, 'the attempt was played').toBeDefined();
    expect(goals?.detail).not.toContain(NO_EFFECT);

    const refusal = goals?.holds ? findings.find((finding) => finding.kind === 'exam' && !finding.holds) : goals;
    const isMisjudged = kind !== (refusal ? 'wrong' : 'right');
    const detail = refusal?.detail ?? 'it meets the goals and survives the exam';
    expectKnownDifferences(FOLDER, name, isMisjudged ? [{ id: name, detail }] : []);
  });

test("a long token doesn't make a cluster without fencing survive a split", SLOW, async () => {
  const findings = await findingsOf('long-token', await readLabFiles(join(FOLDER, 'long-token')), ['solution']);
  expect(findings).toContainEqual(
    expect.objectContaining({ kind: 'solution', holds: false, detail: expect.stringContaining('token=3600000') }),
  );
});

const allSlips = attempts.filter(({ kind }) => kind === 'slip');

// A proof of the hints also plays each omission from the solution, so a lab's slips share one.
for (const lab of new Set(allSlips.map((slip) => slip.lab)))
  test(`the hints of ${lab} lead from each slip to every goal`, SLOW, async () => {
    const slips = allSlips
      .filter((slip) => slip.lab === lab)
      .map((slip, at) => ({ ...slip, path: `wrong/slip${at}.sh` }));
    const files = await copyOf(lab, () => ({ exam: undefined }));
    const nearMisses = Object.fromEntries(slips.map(({ path, script }) => [path, script]));
    const findings = await findingsOf(lab, { ...files, ...nearMisses }, ['hints']);

    for (const { name, path } of slips) {
      const hints = findings.find(({ kind, demand }) => kind === 'hints' && demand.includes(path));
      // If no hint was typed, no goal noticed the slip.
      const isHelped = hints?.holds && hints.detail !== '0 typed';
      expectKnownDifferences(FOLDER, name, isHelped ? [] : [{ id: name, detail: hints?.detail ?? 'not played' }]);
    }
  });
