import { expect, test } from 'vitest';
import { type Selection, select } from './selection';

const CRM = 'src/programs/cluster/crm';
const FILES = new Map([
  [`${CRM}/crm-mon.ts`, ''],
  [`${CRM}/output.ts`, ''],
  [`${CRM}/examples/status.txt`, 'node1# crm_mon -1\n'],
  [`${CRM}/examples/verify.txt`, 'node1# crm_verify -L | col\nSee crm_mon\n'],
  ['src/programs/cluster/pcs/examples/status.txt', 'node1# crm_mon -1\n'],
  ['src/storage/lvm/index.ts', ''],
  ['src/storage/lvm/locks.test.ts', ''],
  ['src/storage/lvm/slow.release.test.ts', "import { a } from '.';"],
  ['test/integration/lvm.test.ts', "import { a } from '../../src/storage/lvm';"],
  ['src/pages/page.css', ''],
  ['labs/acl/lab.yaml', ''],
  ['tools/manual/links.test.ts', ''],
  ['content/course/chapters/move.yaml', ''],
  ['content/course/stages/locking.sh', ''],
  ['src/course/content.test.ts', ''],
]);
const project = { files: [...FILES.keys()], read: (path: string) => FILES.get(path) ?? '' };

test.each<[string, Partial<Selection>]>([
  [`${CRM}/crm-mon.ts`, { transcripts: [`${CRM}/examples/status.txt`] }],
  [`${CRM}/output.ts`, { transcripts: [`${CRM}/examples/status.txt`, `${CRM}/examples/verify.txt`] }],
  [`${CRM}/examples/verify.txt`, { transcripts: [`${CRM}/examples/verify.txt`] }],
  ['src/storage/lvm/index.ts', { tests: ['src/storage/lvm/locks.test.ts', 'test/integration/lvm.test.ts'] }],
  ['src/storage/lvm/slow.release.test.ts', { tests: ['src/storage/lvm/slow.release.test.ts'] }],
  ['src/storage/lvm/deleted.test.ts', {}],
  ['src/programs/system/util-linux/col.ts', { transcripts: [`${CRM}/examples/verify.txt`] }],
  ['labs/acl/wrong/sudo.sh', { labs: ['acl'] }],
  ['labs/deleted/lab.yaml', {}],
  ['content/course/chapters/move.yaml', { tests: ['src/course/content.test.ts'], chapters: ['move'] }],
  ['content/course/chapters/deleted.yaml', { tests: ['src/course/content.test.ts'] }],
  ['content/course/glossary.yaml', { tests: ['src/course/content.test.ts'] }],
  ['content/course/stages/locking.sh', { untested: ['content/course/stages/locking.sh'] }],
  ['src/pages/README.md', { tests: ['tools/manual/links.test.ts'] }],
  ['src/pages/page.css', { untested: ['src/pages/page.css'] }],
])('a change to %s selects %j', (path, expected) => {
  const nothing = { tests: [], transcripts: [], labs: [], chapters: [], untested: [] };
  expect(select([path], project)).toEqual({ ...nothing, ...expected });
});
