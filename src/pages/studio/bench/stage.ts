import { stringify } from 'yaml';
import type { LabFiles } from '../../../lab/format/files';
import type { Lab } from '../../../lab/format/model';
import { LabError } from '../../../lab/format/problem';
import { readLab } from '../../../lab/format/read-lab';
import { fieldsOf } from '../lab-yaml';

/** A draft is tried long before it is a lab: what the trial doesn't need is stood in for. */

/** Every draft runs under one id, so that it keeps its world through all edits. */
export const DRAFT = 'draft';

const STAND_INS = { 'ko.md': '-', 'en.md': '-', 'solution.sh': 'node1# true' };

/** The draft with its goals and hints, whatever state its texts and scripts are in. Null: lab.yaml has problems. */
export function gradable(files: LabFiles): Lab | null {
  const kept = Object.entries(files).filter(([path]) => !/^(?:before|solution.*|wrong\/.*)\.sh$/.test(path));
  try {
    return { ...readLab(null, { ...Object.fromEntries(kept), ...STAND_INS }), id: DRAFT };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return null;
  }
}

/** A lab that begins as the draft does and has nothing else of it, not its time limit either. */
export function stageOf(draft: LabFiles): LabFiles {
  const { world, after, variables, files, faults } = fieldsOf(draft['lab.yaml']);
  const text = { ko: '-', en: '-' };
  const goals = [{ id: DRAFT, text, checks: [{ holds: 'false', otherwise: text }] }];
  const source = stringify(
    {
      id: DRAFT,
      title: text,
      machines: ['node1'],
      world,
      after,
      variables,
      files,
      faults,
      goals,
    },
    { lineWidth: 0 },
  );
  const needed = Object.entries(draft).filter(([path]) => path === 'before.sh' || source.includes(path));
  return { ...STAND_INS, ...Object.fromEntries(needed), 'lab.yaml': source };
}
