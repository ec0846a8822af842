import { expect, it } from 'vitest';
import { mustRun, play, setUp } from './driver';

const NODES = 'node1.example.com node2.example.com';
const INSTALL = 'dnf -y --enablerepo=highavailability install';

it('a node reconnects to qnetd after an outage that only qnetd has timed out', async () => {
  const cluster = await setUp('qdevice', [
    { node: 'qdevice', cmd: `${INSTALL} corosync-qnetd; pcs qdevice setup model net --enable --start` },
    ...['node1', 'node2'].map((node) => ({ node, cmd: `${INSTALL} corosync-qdevice` })),
    {
      node: 'node1',
      cmd: `pcs host auth -u hacluster -p centos ${NODES} qdevice.example.com; pcs cluster setup demo ${NODES} --start --wait=120
      pcs quorum device add model net host=qdevice.example.com algorithm=lms; sleep 10`,
    },
  ]);
  // qnetd gives up 1.5 heartbeats of 8 s after the last one, the node after 2; which lengths fall between depends on the phase.
  for (const seconds of [5, 7, 9, 11, 13, 15]) {
    const simulation = await play(cluster, [
      { fault: { kind: 'split', island: ['qdevice'] } },
      { wait: seconds },
      { fault: { kind: 'heal' } },
      { wait: 30 },
    ]);
    const status = await mustRun(simulation, 'qdevice', 'corosync-qnetd-tool -s');
    expect(status, `after ${seconds} s`).toMatch(/Connected clients:\s+2/);
  }
});
