import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { machinesOf } from '../machines';

test('a service’s commands run as its User=, except those with the prefix + or !', async () => {
  const { run } = machinesOf(await startWorld('bare', 1));
  const unit = [
    '[Service]',
    'Type=oneshot',
    'User=app',
    ...['', '-', '+', '!', '-+'].map((prefix) => `ExecStart=${prefix}/bin/sh -c "id -un >> /srv/users"`),
  ];
  await run('node1', `cat > /etc/systemd/system/who.service <<'END'\n${unit.join('\n')}\nEND`);
  await run('node1', 'useradd app; install -m 666 /dev/null /srv/users; systemctl daemon-reload; systemctl start who');
  expect(await run('node1', 'xargs < /srv/users')).toBe('app app root root root\n');
});
