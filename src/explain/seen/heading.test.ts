import { expect, test } from 'vitest';
import { seenByCommand } from '../../lab/grading/quoted-command';
import { asTranslated } from '../../text/translated';
import { headingOf } from './heading';

test('a long command is cut to its program, and its output goes below the title', () => {
  const stderr = 'curl: (7) Failed to connect. Try later';
  const seen = seenByCommand('node4', "curl -fsSm 3 192.168.90.254 | grep 'Note: up'", {
    status: 1,
    stdout: '',
    stderr,
  });

  expect(headingOf(seen)).toEqual({
    title: {
      en: 'On node4, “curl …” fails (exit status 1).',
      ko: 'node4에서 “curl …” 명령이 실패합니다(종료 상태 1).',
    },
    seen: asTranslated(`“${stderr}”.`),
  });
});

test('the title says what failed, and not what the test did', () => {
  const { title, seen } = headingOf(asTranslated("In a test, the BMC was silenced. node2 can't be fenced."));
  expect([title.en, seen?.en]).toEqual(["node2 can't be fenced.", 'In a test, the BMC was silenced.']);
});

test('a long condition is not cut like a command', () => {
  const unmet = asTranslated(
    '“database stays on node1 and web on the other node. Nothing reverses that” was not true.',
  );
  expect(headingOf(unmet)).toEqual({ title: unmet });
});

test('a sentence is not cut inside parentheses', () => {
  const obstacle = asTranslated('The start of fs failed (No device. Expected /dev/a), and is not tried again.');
  expect(headingOf(asTranslated('node2 failed to serve web.'), obstacle).seen).toEqual(obstacle);
});
