import { expect, test } from 'vitest';
import { labRevision } from './revision';
import { studentEdition } from './student-edition';

const lab = {
  'lab.yaml': `id: notes
title: Notes
world: ready
machines: [node1, node2, node3]
goals:
  - {id: web, text: The site runs., checks: [{running: web}]}
`,
  'en.md': '# Notes\n',
  'solution.sh': 'node1# true\n',
};

test('the student edition plays each line of before.sh once, and has the revision of the full lab', () => {
  const script = 'node1-3# useradd kim\nnode1-2# cat >> /etc/notes <<EOF\n# kept\nEOF\nnode1# touch /a';
  const full = { ...lab, 'before.sh': `# The trick is the account.\n${script}\n` };
  expect(studentEdition(full)['before.sh']).toBe(script);
  expect(labRevision(studentEdition(full))).toBe(labRevision(full));
});

test('copies of the solution are left out too', () => {
  const copies = ['solution.sh.bak', 'solution copy.sh', 'Solution.sh', '.solution.sh.swp'];
  const full = { ...lab, ...Object.fromEntries(copies.map((path) => [path, lab['solution.sh']])) };

  expect(Object.keys(studentEdition(full)).sort()).toEqual(['en.md', 'lab.yaml']);
});
