import { expect, test } from 'vitest';
import { nameOf } from './line-names';
import { lineName } from './quotation';
import type { Line } from './work/line';

const lineOf = (command: string): Line => ({
  machine: 'node1',
  user: 'root',
  command,
  source: { number: 1, machine: 'node1', text: command },
});

test.each([
  'firewall-cmd --permanent --add-service=high-availability',
  'pcs node standby a || pcs node standby b',
  '/bin/ls',
])('%j is quoted whole', (command) => {
  expect(lineName(lineOf(command)).en).toBe(`Your \`${command}\``);
});

test.each([
  [
    `pcs -f a.xml resource create a Dummy fake=1 state=${'x'.repeat(60)}`,
    'pcs -f a.xml resource create a Dummy fake=1 …',
  ],
  ['fdisk /dev/sdb <<EOF\nw\nEOF', 'fdisk /dev/sdb <<EOF …'],
  ['echo `hostname`', 'echo …'],
])('%j is quoted by its beginning', (command, beginning) => {
  expect(lineName(lineOf(command)).en).toBe(`Your \`${beginning}\``);
});

test.each([
  ["su - postgres -c 'pg_ctl status; rm lock'", 'pg_ctl; …'],
  ['sshpass -p centos ssh-copy-id node2', 'ssh-copy-id'],
  ['targetcli iscsi/iqn.2023-02.com.example:a/tpg1/acls create iqn.b', 'targetcli …/acls create'],
  ['cat <<EOF>> /etc/hosts\n10.0.0.1 a; b\nEOF', 'cat … /etc/hosts'],
])('%j is called %s', (command, name) => {
  expect(nameOf(lineOf(command))).toBe(name);
});
