import { expect, test } from 'vitest';
import { labCases, ownAgentLab, recordedOutput, simulatedOutput, toolCases } from './cases';

const ofLab = labCases(await ownAgentLab());

test.each([...toolCases(), ...ofLab])('$name prints what it did on a real node', async (each) => {
  const recorded = recordedOutput(each);
  expect(recorded, 'The case has changed. Record it again, as README.md describes.').toBeDefined();

  expect(await simulatedOutput(each)).toBe(recorded);
});

test.each(ofLab)('on a real node, $name got the verdict that its name promises', (each) => {
  expect(recordedOutput(each)).toContain(each.name.startsWith('wrong-') ? 'The agent failed.' : 'The agent passed.');
});
