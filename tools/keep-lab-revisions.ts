// `node tools/run.mjs tools/keep-lab-revisions.ts`: adds the current revision of every course lab to content/lab-revisions/,
// under the version in package.json. It never removes a revision, because results made with it may exist.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { parse, stringify } from 'yaml';
import { labCatalogue } from '../src/cli/labs';
import { RELEASE } from '../src/kernel/release';
import type { KeptRevision } from '../src/lab/format/released-revisions';
import { gradingDefinition, labRevision } from '../src/lab/format/revision';

const FOLDER = 'content/lab-revisions';
const HEADER = '# Written by tools/keep-lab-revisions.ts. Results are graded by these definitions: do not edit them.\n';

const catalogue = labCatalogue();
mkdirSync(FOLDER, { recursive: true });
for (const { id } of catalogue.labs) {
  const path = `${FOLDER}/${id}.yaml`;
  const files = await catalogue.files(id);
  const revision = labRevision(files);
  const kept: KeptRevision[] = existsSync(path) ? parse(readFileSync(path, 'utf8')) : [];
  const known = kept.find((entry) => entry.revision === revision);
  if (known?.releases.includes(RELEASE)) continue;
  const entry = known
    ? { ...known, releases: [...known.releases, RELEASE] }
    : { revision, releases: [RELEASE], ...gradingDefinition(files) };
  const all = [...kept.filter((other) => other !== known), entry];
  writeFileSync(path, HEADER + stringify(all, { lineWidth: 0, aliasDuplicateObjects: false }));
  console.log(`${id}: revision ${revision} is kept for ${RELEASE}`);
}
