import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';

test('init and join make a pair whose nodes can stop each other', async () => {
  const simulation = new Simulation(await startWorld('ready', 1));
  const run = async (node: string, command: string) => {
    const { status, stdout, stderr } = await simulation.command(node, command);
    expect(status, stderr).toBe(0);
    return stdout;
  };

  await run('node1', 'dnf -y install crmsh && crm cluster init -y -n demo -i eth1');
  await run('node2', "mkdir -p .ssh; ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519");
  await run('node2', 'sshpass -p centos ssh-copy-id -o StrictHostKeyChecking=no node1');
  const joined = await run('node2', 'dnf -y install crmsh && crm cluster join -y -c node1 -i eth1 2>&1');
  expect(joined).toContain('csync2 is not simulated');
  expect(await run('node2', 'crm status')).toContain('Online: [ node1.example.com node2.example.com ]');
  expect(await run('node2', 'crm configure show')).toContain('stonith-enabled=false');

  await run('node1', 'crm cluster stop node2.example.com');
  expect(await run('node1', 'sleep 5; crm status')).toMatch(/with quorum.*OFFLINE: \[ node2/s);
}, 300_000);
