import { expect, test } from 'vitest';
import { labCatalogue } from '../../src/cli/labs';
import { tinyLab } from '../../src/lab/grading/testing';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { Sandbox } from '../../src/simulation/scripts/sandbox';

test("an instructor's lab after apache-2025 begins with the page that its solution has labelled", async () => {
  const catalogue = labCatalogue();
  const lab = tinyLab(undefined, { format: 12, tools: 'course', after: 'apache-2025' });
  const sandbox = new Sandbox(await labWorld(lab, 1, (id) => catalogue.lab(id)));
  const page = async () => (await sandbox.command('node4', 'curl -s 192.168.90.254/index.html')).stdout;

  expect(await page()).toContain('Hello Apache');
});
