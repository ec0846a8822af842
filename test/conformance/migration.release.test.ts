import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { lineDifferences } from '../../src/conformance/differences';
import { readJsonLines } from '../../src/conformance/recording';
import { recordedFiles } from '../../src/conformance/steps';
import { type Output, play } from '../cases/quorate';
import { hypervisors, onBoth } from '../integration/guests/hypervisors';
import { expectKnownDifferences } from './known-differences';

const FOLDER = 'test/recordings/migration';

/** Gives the course's nodes what the recorded ones had: no firewall, keys or name server, and a second network. */
const START = [
  ...hypervisors('64M'),
  ...onBoth('dnf -y -q install iptables-nft && systemctl disable --now firewalld && rm -rf .ssh && mkdir -m 700 .ssh'),
  ...onBoth(': > /etc/resolv.conf; id student || useradd student'),
  'node1# ip address add 10.0.0.110/24 dev eth0',
  'node2# ip address add 10.0.0.120/24 dev eth0',
];

const comparable = ({ stdout, stderr, rc }: Output) =>
  `${stdout}[stderr]\n${stderr}[exit ${rc}]`
    .replace(/same host \S+/, 'same host UUID')
    // Debian and CentOS name the emulator differently.
    .replace(/\S+Z qemu-(kvm|system-x86_64):/g, 'TIME QEMU:');

/** A line of a scenario as steps of `quorate run`. */
function stepsOf(line: string): { node?: string; cmd?: string; wait?: number; isRecorded?: boolean }[] {
  const [, quiet, node, cmd] = /^(~?)(node\d)\$ (.*)/.exec(line) ?? [];
  if (node && cmd) return [{ node, cmd, isRecorded: !quiet }];

  const [directive, operand] = line.split(' ');
  // The recorded nodes were containers, whose power cut loses no cached write.
  if (directive === '!poweroff')
    return [
      { node: operand, cmd: 'sync' },
      { node: 'host', cmd: `virsh destroy ${operand}` },
    ];
  if (directive === '!boot') return [{ node: 'host', cmd: `virsh start ${operand}` }];
  return directive === '!sleep' ? [{ wait: Number(operand) }] : [];
}

test.each(recordedFiles(FOLDER))('%s prints what the real libvirt printed', async (name) => {
  const steps = readFileSync(join(FOLDER, 'scenarios', `${name}.scn`), 'utf8')
    .split(/\r?\n/)
    .flatMap(stepsOf);
  const outputs = await play('ready', [...START, ...steps.map(({ isRecorded, ...step }) => step)]);
  const isCompared = (at: number) => steps[at - START.length]?.isRecorded;
  expect(outputs.filter(({ rc }, at) => !isCompared(at) && rc !== 0)).toEqual([]);

  const ours = outputs.filter((_, at) => isCompared(at)).map(comparable);
  const failures = readJsonLines<Output & { cmd?: string }>(join(FOLDER, `${name}.jsonl`))
    .flatMap((line, at) =>
      line.cmd && 'stdout' in line ? { id: `${name}:${at + 1}`, cmd: line.cmd, real: comparable(line) } : [],
    )
    .flatMap(({ id, cmd, real }, at) =>
      real === ours[at] ? [] : { id, detail: `${cmd}\n${lineDifferences(real, ours[at]!)}` },
    );
  expectKnownDifferences(FOLDER, name, failures);
});
