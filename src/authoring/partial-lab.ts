import { stringify } from 'yaml';
import { recover } from '../kernel/expected-errors';
import type { LabFiles } from '../lab/format/files';
import type { Lab } from '../lab/format/model';
import { LabError } from '../lab/format/problem';
import { readLab } from '../lab/format/read-lab';
import { enforcesLabels } from '../lab/format/reading/old-defaults';
import { asTranslated } from '../text/translated';
import { fieldsOf } from './lab-yaml';

/** Makes an incomplete draft runnable by replacing the parts that aren't needed with placeholders. */

/** All drafts use this id, so that the world survives edits to the lab's real id. */
export const DRAFT_ID = 'draft';

const PLACEHOLDERS = { 'ko.md': '-', 'en.md': '-', 'solution.sh': 'node1# true' };

/** Parses the draft's goals and hints, ignoring its texts and scripts. Returns null if lab.yaml is invalid. */
export function gradableLab(files: LabFiles): Lab | null {
  const kept = Object.entries(files).filter(([path]) => !/^(?:before|solution.*|(?:right|wrong)\/.*)\.sh$/.test(path));
  const readable = { ...Object.fromEntries(kept), ...PLACEHOLDERS };
  return recover(LabError, null, () => ({ ...readLab(null, readable), id: DRAFT_ID }));
}

/** Builds a minimal lab with the draft's start state and nothing else, in particular no time limit. */
export function setupOnlyLab(draft: LabFiles): LabFiles {
  const fields = fieldsOf(draft['lab.yaml']);
  const { world, topology, after, variables, files, aged, faults, tools } = fields;
  const text = asTranslated('-');
  const goals = [{ id: DRAFT_ID, text, checks: [{ holds: 'false', otherwise: text }] }];
  const source = stringify(
    {
      id: DRAFT_ID,
      title: text,
      machines: ['node1'],
      world,
      topology,
      after,
      variables,
      files,
      aged,
      faults,
      tools,
      // The draft may have another default.
      enforcesLabels: enforcesLabels(fields),
      goals,
    },
    { lineWidth: 0 },
  );
  const needed = Object.entries(draft).filter(([path]) => path === 'before.sh' || source.includes(path));
  return { ...PLACEHOLDERS, ...Object.fromEntries(needed), 'lab.yaml': source };
}
