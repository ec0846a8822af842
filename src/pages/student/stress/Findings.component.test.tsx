import { render } from '@testing-library/react';
import { expect, test } from 'vitest';
import type { Finding } from '../../../analysis/stress/finding';
import { FindingText } from './Findings';

const both = (text: string) => ({ ko: text, en: text });

const notFenced = (machine: string, cause: string): Finding => ({
  kind: 'not-fenced',
  machine,
  text: both(`${machine} is never fenced.`),
  causes: [{ kind: 'device-failed', text: both(cause) }],
});

test.each([
  ['a shared cause is told once, after the last finding', 'No device.', false],
  ['a cause that the next finding lacks stays', 'Wrong password.', true],
])('%s', (_name, cause, isShown) => {
  const { container } = render(
    <FindingText finding={notFenced('node1', cause)} next={notFenced('node2', 'No device.')} />,
  );

  expect(container).toHaveTextContent('node1 is never fenced.');
  expect(container.textContent.includes(cause)).toBe(isShown);
});
