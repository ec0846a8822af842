// `npm run keep-revisions`: adds the course's labs to content/lab-revisions/, under the version in package.json.
// It is a step of a release and no part of `npm run generate`, so the revisions between two releases are never kept.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { labCatalogue } from '../../src/cli/labs';
import { RELEASE } from '../../src/kernel/release';
import { readHistory } from '../../src/lab/format/released-revisions';
import { historyText, withRelease } from './history';

if (RELEASE.endsWith('-dev')) {
  console.error(`${RELEASE} is a development version. Set the release's version in package.json first.`);
  process.exit(1);
}

const catalogue = labCatalogue();
const labs = [...catalogue.labs, ...catalogue.parts];
for (const { id } of labs) {
  const path = `content/lab-revisions/${id}.yaml`;
  const kept = existsSync(path) ? readHistory(readFileSync(path, 'utf8')) : [];
  writeFileSync(path, historyText(withRelease(kept, RELEASE, await catalogue.files(id))));
}
console.log(`${labs.length} labs are kept for ${RELEASE}`);
