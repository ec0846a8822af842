import { expect, test } from 'vitest';
import { parseCalendar } from './calendar';
import recorded from './calendar.recorded.json';

/** The normalized form and up to three elapses. An invalid expression has neither. */
function answer(expression: string): string[] {
  const calendar = parseCalendar(expression);
  if (!calendar) return [];
  const lines = [calendar.normalized];
  let time = calendar.nextAfter(Date.parse(recorded.base), 'UTC');
  while (time !== null && lines.length <= 3) {
    lines.push(new Date(time).toISOString().slice(0, 19).replace('T', ' '));
    time = calendar.nextAfter(time, 'UTC');
  }
  return lines;
}

test.each(Object.entries(recorded.answers))('%j is read as systemd-analyze reads it', (expression, lines) => {
  expect(answer(expression)).toEqual(lines);
});
