import { expect, test } from 'vitest';
import { nameBefore, nameOf } from './line-names';
import type { Line } from './work/line';

const lineOf = (command: string): Line => ({
  machine: 'node1',
  user: 'root',
  command,
  source: { number: 1, machine: 'node1', text: command },
});

test.each([
  [`su - postgres -c "psql -c 'SELECT 1; SELECT 2'; pg_ctl stop -D dataa"`, 'dataa', 'pg_ctl'],
  ['su - postgress -c "pg_ctl stop"', 'postgress', 'su'],
  [
    `for n in a b; do sshpass -p x ssh -q $n 'dnf -y install htpd'; done && \\\n lvcreate -L 801M vg`,
    'htpd',
    'dnf install',
  ],
  [`for n in a b; do ssh $n 'dnf -y install httpd'; done && \\\n lvcreate -L 801M vg`, '801M', 'lvcreate'],
  ["pcs stonith create f 'pcmk_host_map=a:1;b:3'", 'b:3', 'pcs stonith create'],
  ['pcs -f db.xml resource create db pgsq', 'pgsq', 'pcs resource create'],
  ['pcs cluster link add node1=10.0.0.1', 'node1=10.0.0.1', 'pcs cluster link add'],
  ['dnf -y installl httpd', 'installl', 'dnf'],
  ['sed -i s/a/b/ /etc/lvm/lvm.conff', '/etc/lvm/lvm.conff', 'sed'],
  ['systemclt start pcsd', 'systemclt', ''],
])('in %j, %s belongs to %j', (command, word, name) => {
  expect(nameBefore(lineOf(command), word)).toBe(name);
});

test.each([
  ["su - postgres -c 'pg_ctl status; rm lock'", 'pg_ctl; …'],
  ['sshpass -p centos ssh-copy-id node2', 'ssh-copy-id'],
  ['targetcli iscsi/iqn.2023-02.com.example:a/tpg1/acls create iqn.b', 'targetcli …/acls create'],
  ['cat <<EOF>> /etc/hosts\n10.0.0.1 a; b\nEOF', 'cat … /etc/hosts'],
])('%j is called %s', (command, name) => {
  expect(nameOf(lineOf(command))).toBe(name);
});
