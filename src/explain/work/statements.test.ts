import { expect, test } from 'vitest';
import { splitLine } from './statements';

const split = (command: string) =>
  splitLine({ machine: 'node1', user: 'root', command, source: { number: 1, machine: 'node1', text: command } }, [
    'node1',
    'node2',
  ]).map((line) => `${line.needsPrevious ? '&& ' : ''}${line.machine}# ${line.command}`);

test('splits lists, chains, loops and commands for ssh', () => {
  expect(split('a; b && c | d > /f')).toEqual(['node1# a', 'node1# b', '&& node1# c | d > /f']);
  expect(split('for i in {1..2}; do ssh root@node$i.example.com "echo ${i}0; b"; done')).toEqual([
    'node1# echo 10',
    'node1# b',
    'node2# echo 20',
    'node2# b',
  ]);
});

test.each([
  'cd etc; ls',
  'x=1; echo $x',
  'a; echo $?',
  'a & b',
  'a || b',
  "for i in 1 2; do sh -c 'echo $i'; done",
  'for i in $(seq 3); do a $i; done',
  'for i in 1 2; do echo $((i + 1)); done',
  'ssh node2 cat /etc/hosts > /copy',
  'ssh node2 "echo $(hostname)"',
  'ssh elsewhere reboot',
  "echo 'unclosed; b",
])('leaves whole: %s', (command) => {
  expect(split(command)).toEqual([`node1# ${command}`]);
});

test.each([
  ['cd /etc/lvm; sed -i -e s/a/b/ -e s/c/d/ lvm.conf', 'sed -i -e s/a/b/ -e s/c/d/ /etc/lvm/lvm.conf'],
  ['cd /etc/lvm; echo "a > b" >> ../hosts', 'echo "a > b" >> /etc/hosts'],
  ['cd /srv; cp -a ~/site .', 'cp -a /root/site /srv/.'],
  ['chown apache index.html', 'chown apache /root/index.html'],
  ['scp hosts node2:hosts', 'scp /root/hosts node2:hosts'],
])('gives absolute paths to %s', (typed, command) => {
  expect(split(typed)).toEqual([`node1# ${command}`]);
});
