import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { labCatalogue } from '../../../src/cli/labs';
import { failureReport } from '../../../src/lab/grading/failure-report';
import { typed } from '../../../src/lab/grading/testing';
import { attemptTrial } from '../../../src/lab/grading/trial';
import { labWorld } from '../../../src/lab/worlds/lab-world';

const AGENT = '/usr/lib/ocf/resource.d/local/stock';
const SCRIPT = /<<'EOF'\n(.*)\nEOF/s.exec(readFileSync('labs/own-agent/solution.sh', 'utf8'))?.[1] ?? '';

const catalogue = labCatalogue();

test('each trial that runs try-agent names its command in both languages', async () => {
  const { exam } = await catalogue.lab('own-agent');
  const trials = exam.filter((trial) => trial.expect.some(({ check }) => check.probe?.run.includes('try-agent')));

  expect(trials).toHaveLength(12);
  for (const { id, title, expect: expectations } of trials) {
    for (const { ko, en } of [title, ...expectations.map(({ text }) => text)]) {
      expect(ko).toContain(`try-agent ${id}`);
      expect(en).toContain(`try-agent ${id}`);
    }
  }
});

test('a state that fails at its first start blames no later rule', { timeout: 120_000 }, async () => {
  const lab = await catalogue.lab('own-agent');
  const start = await labWorld(lab, 1, (id) => catalogue.lab(id));
  const hasty = SCRIPT.replace('until monitor;', 'until true;');
  const world = await typed(start, `cat > ${AGENT} <<'EOF'\n${hasty}\nEOF`);

  const { result } = await attemptTrial(lab.exam.find(({ id }) => id === 'wrong-port')!, world);

  expect(failureReport(result, 'en')).toEqual({
    headline: 'Failed: “The agent passes every step of try-agent wrong-port” was not true.',
    rest: expect.stringContaining("start has returned 0, but stockd doesn't answer"),
    test: 'Test not passed: “try-agent wrong-port tests an invalid parameter port.”',
  });
});
