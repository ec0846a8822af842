import { describe, expect, it } from 'vitest';
import { passagesOf } from './exercise';
import { commandTest } from './known-commands';

const isCommand = await commandTest();
const NODES = ['node1', 'node2', 'node3'];

function typed(text: string): string[] {
  return passagesOf(text, isCommand, { machines: new Map(NODES.map((name) => [name, name])), nodes: NODES })
    .flatMap(({ commands }) => commands)
    .map(({ machines, command, input }) => `${machines.join()}# ${[command, ...input].join(' ⏎ ')}`);
}

const block = (info: string, ...lines: string[]) => [`\`\`\`${info}`, ...lines, '```', ''].join('\n');

describe('prompts', () => {
  it.each([
    ['node2# uptime', 'node2'],
    ['[root@node2 ~]# uptime', 'node2'],
    ['root@node2:/etc# uptime', 'node2'],
    ['node2:~ # uptime', 'node2'],
    ['[node2]# uptime', 'node2'],
    ['node1/2/3# uptime', 'node1,node2,node3'],
    ['node2-3# uptime', 'node2,node3'],
    ['node{1..2}# uptime', 'node1,node2'],
    ['[ALL]# uptime', 'node1,node2,node3'],
    ['[root@node2 ~]# uptime', 'node2'],
    ['$ uptime', 'node1'],
    ['# uptime', 'node1'],
  ])('%s is typed on %s, in a block and in a transcript', (line, machines) => {
    expect(typed(block('', line))).toEqual([`${machines}# uptime`]);
    expect(typed(line)).toEqual([`${machines}# uptime`]);
  });
});

describe('a code block', () => {
  it('has output that is not typed, even where it looks like a command', () => {
    expect(typed(block('console', '# cat notes', 'reboot', '# date', 'Mon May  8'))).toEqual([
      'node1# cat notes',
      'node1# date',
    ]);
    expect(typed(block('sh', 'pcs host auth node1', 'node1: Authorized', '  * vip Started'))).toHaveLength(1);
  });

  it('has comments that are not typed, even where they begin like a command', () => {
    const lines = ['# mount the volume on all nodes', 'mount /dev/sdb /mnt', '# install', 'dnf install httpd'];
    expect(typed(block('bash', ...lines))).toEqual([
      'node1,node2,node3# mount /dev/sdb /mnt',
      'node1,node2,node3# dnf install httpd',
    ]);
  });

  it('keeps a command of several lines together', () => {
    const lines = [
      '$ cat > a <<EOF',
      '> reboot',
      '> EOF',
      '$ for i in 1 2; do',
      '> touch $i',
      '> done',
      '$ ls \\',
      '  -l',
    ];
    expect(typed(block('', ...lines))).toEqual([
      'node1# cat > a <<EOF\nreboot\nEOF',
      'node1# for i in 1 2; do\ntouch $i\ndone',
      'node1# ls \\\n  -l',
    ]);
  });

  it("gives targetcli the lines of its own shell, and undoes a word processor's dashes", () => {
    expect(typed(block('', 'node1# targetcli', '/> cd iscsi', '/iscsi> create', 'node1# ls –all'))).toEqual([
      'node1# targetcli ⏎ cd iscsi ⏎ create',
      'node1# ls --all',
    ]);
  });

  it('of another language is left alone', () => {
    expect(typed(block('python', 'exit(1)') + block('output', 'reboot') + block('sh', 'date'))).toEqual([
      'node1# date',
    ]);
  });
});

describe('the text around a block', () => {
  it.each([
    ['On all nodes:', '', 'node1,node2,node3'],
    ['모든 노드에서 실행합니다.', '', 'node1,node2,node3'],
    ['On **node2** and **node3**, type:', '', 'node2,node3'],
    ['node3에서 입력합니다.', '', 'node3'],
    ['## On node2\n\nType:', '', 'node2'],
    ['Type:', 'Repeat this on the other nodes.', 'node1,node2,node3'],
  ])('%j … %j means %s', (before, after, machines) => {
    expect(typed(`${before}\n${block('sh', 'sync')}${after}`)).toEqual([`${machines}# sync`]);
  });

  it("makes one node's prompt stand for all, but not a command for the whole cluster", () => {
    const lines = ['[root@node1 ~]# sync', '[root@node1 ~]# pcs cluster start --all'];
    expect(typed(`On each node:\n${block('', ...lines)}`)).toEqual([
      'node1,node2,node3# sync',
      'node1# pcs cluster start --all',
    ]);
  });
});

describe('a command that is only mentioned', () => {
  it.each([
    'Type `ls -l`. Never run `rm -r /etc` here!',
    'Type `ls -l`, and don’t type\n`rm -r /etc`.',
    'Use `ls -l` instead of `rm -r /etc`.',
    "Don't forget `ls -l`. If it fails, run `rm -r /etc`.",
    '`ls -l`을 입력합니다. `rm -r /etc`는 절대 실행하지 마십시오.',
    `Look (don't use vi):\n${block('sh', 'ls -l')}Do not run this:\n${block('sh', 'rm -r /etc')}`,
    `${block('sh', 'ls -l')}## 정리\n${block('sh', 'rm -r /etc')}`,
  ])('is not typed: %j', (text) => {
    expect(typed(text)).toEqual(['node1# ls -l']);
  });
});

it.each([
  'Create `web`, checked every minute: `ls -l`',
  'Create ``web`` like this: ``ls -l``',
  'Create `web` by typing `ls\n-l` there.',
])('finds the inline command in %j', (text) => {
  expect(typed(text)).toEqual(['node1# ls -l']);
});

it('repeats all that was done since the reader was sent to one machine', () => {
  const text = `${block('sh', 'id')}Log in to node1.\n${block('sh', 'sync')}Then:\n${block('sh', 'date')}Repeat on the other nodes.`;
  expect(typed(text)).toEqual(['node1# id', 'node1,node2,node3# sync', 'node1,node2,node3# date']);
});

it('follows ssh where the prompts name no host', () => {
  expect(typed(block('', '$ ssh node2', '$ sync', '$ exit', '$ date'))).toEqual([
    'node1# ssh node2',
    'node2# sync',
    'node2# exit',
    'node1# date',
  ]);
});
