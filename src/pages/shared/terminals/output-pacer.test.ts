import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { OutputPacer } from './output-pacer';

const FLOOD = 'y\r\n'.repeat(1000);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function pacerWriting(...outputs: string[]) {
  const sent: string[] = [];
  const pacer = new OutputPacer((data) => sent.push(data));
  for (const output of outputs) pacer.write(output);

  return { pacer, sent };
}

test("a command's output and the prompt after it are not delayed", () => {
  const outputs = ['pcs status\r\n', 'Started\r\n'.repeat(100), '# '];

  expect(pacerWriting(...outputs).sent).toEqual(outputs);
});

test('a flood is sent in batches, whole and in order', () => {
  const { sent } = pacerWriting(FLOOD, 'a', 'b');
  expect(sent).toEqual([FLOOD]);

  vi.advanceTimersByTime(100);
  expect(sent).toEqual([FLOOD, 'ab']);
});

test('keys are echoed at once again after a flood', () => {
  const { pacer, sent } = pacerWriting(FLOOD, FLOOD);

  vi.advanceTimersByTime(200);
  pacer.write('l');

  expect(sent).toEqual([FLOOD, FLOOD, 'l']);
});

test('a flush leaves nothing to arrive later', () => {
  const { pacer, sent } = pacerWriting(FLOOD, 'last line');

  pacer.flush();
  expect(sent).toEqual([FLOOD, 'last line']);

  vi.runAllTimers();
  expect(sent).toHaveLength(2);
});
