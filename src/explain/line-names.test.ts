import { expect, test } from 'vitest';
import { nameOf } from './line-names';
import type { Line } from './work/line';

const lineOf = (command: string): Line => ({
  machine: 'node1',
  user: 'root',
  command,
  source: { number: 1, machine: 'node1', text: command },
});

test.each([
  ["su - postgres -c 'pg_ctl status; rm lock'", 'pg_ctl; …'],
  ['sshpass -p centos ssh-copy-id node2', 'ssh-copy-id'],
  ['targetcli iscsi/iqn.2023-02.com.example:a/tpg1/acls create iqn.b', 'targetcli …/acls create'],
  ['cat <<EOF>> /etc/hosts\n10.0.0.1 a; b\nEOF', 'cat … /etc/hosts'],
])('%j is called %s', (command, name) => {
  expect(nameOf(lineOf(command))).toBe(name);
});
