import { expect, test } from 'vitest';
import { countFencings, withLogged } from './fencings';

const line = (time: number, action: string, ending: string) =>
  `${time} node1 pacemaker-fenced[90]:  notice: Operation '${action}' targeting node3.example.com by node1.example.com for pacemaker-controld.94@node1.example.com${ending}`;

test('a fencing counts once, however many nodes log it', () => {
  const first = [line(100.1, 'reboot', ': OK (complete)'), line(160.1, 'off', ': OK (complete)')].join('\n');
  const second = [line(100.2, 'reboot', ': OK (complete)'), line(220.2, 'reboot', ': OK (complete)')].join('\n');

  const fencings = withLogged(withLogged([], first), second);
  expect(countFencings(fencings.map(({ target }) => target))).toEqual({ node3: 3 });
});

test('failures, unfencing, merged requests and confirmations are not counted', () => {
  const log = [
    line(100, 'reboot', ': Timer expired (Timed Out)'),
    line(200, 'on', ': OK (complete)'),
    line(300, 'reboot', ' (merged): OK (complete)'),
    line(400, 'off', ': OK (complete)').replace('by node1.example.com', 'by a human'),
  ];
  expect(withLogged([], log.join('\n'))).toEqual([]);
});
