import { expect, test } from 'vitest';
import { OUTCOMES, workMessages } from '../../../authoring/scenario/messages';
import { buildMessages } from './build-messages';

const textsIn = (value: unknown): string[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [String(value)];

test('the steps of a scenario that builds something never speak of a repair', () => {
  // The start page's lead is read before there is a scenario.
  const steps = Object.values(buildMessages).map(({ lead: _lead, ...others }) => others);
  const texts = textsIn([steps, OUTCOMES, workMessages(true)]);

  expect(texts.filter((text) => /repair|복구/i.test(text))).toEqual([]);
});
