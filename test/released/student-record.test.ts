import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { localGrader } from '../../src/cli/grade/graders';
import { readAs } from '../../src/engine/class/code';
import { lectureSchema } from '../../src/engine/class/lecture';
import { typedSteps } from '../../src/engine/class/transcript';
import { readPortfolio } from '../../src/engine/portfolio/file';
import { servedClass } from '../integration/grades/served-class';

test.each([
  ['1.1.0/class.db.gz', 'Student 56', 'two-files@75ed3ba6d4bac265'],
  ['1.2.0/upgraded.db.gz', 'Student 56', 'two-files@75ed3ba6d4bac265'],
  ['1.2.0/class.db.gz', 'Student A', 'two-files@84055c7e2df7b6d2'],
])('%s gives another computer the work file and the run of %s', async (file, name, lab) => {
  const { client, store } = await servedClass(localGrader(), gunzipSync(readFileSync(`test/released/${file}`)));
  const student = client(store.members().find((member) => member.name === name)!.code);
  const { parts } = await student.record();

  const work = await student.part(parts.find(({ kind }) => kind === 'work')!.version);
  expect(readPortfolio(work)).toMatchObject({ name, marks: { [lab]: { met: 2, of: 2, done: true } } });

  const captured = await student.part(parts.find((part) => part.lab === lab)!.version);
  const { run } = readAs(lectureSchema, JSON.parse(new TextDecoder().decode(captured)).code);
  expect(typedSteps(run)[0]).toMatchObject({ machine: 'node1', text: expect.stringMatching(/^touch one/) });
});
