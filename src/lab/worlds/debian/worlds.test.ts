import { describe, expect, it } from 'vitest';
import { checkPassword, credentialsFor } from '../../../machine/accounts';
import { enablementOf } from '../../../machine/enablement';
import { exists, readFileIfThere } from '../../../machine/files';
import type { Machine } from '../../../world/machine';
import { startWorld } from '../worlds';

describe('recording worlds', () => {
  it('give the recorded Debian machine its cluster packages, users and enabled pcsd', async () => {
    const machine = (await startWorld('recording', 1)).machines.node1 as Machine;
    expect(machine.packages.pcs?.version).toBe('0.11.5-1+deb12u1');
    expect(exists(machine, '/lib/systemd/system/pcsd.service')).toBe(true);
    expect(enablementOf(machine, 'pcsd.service')).toBe('enabled');
    expect(enablementOf(machine, 'corosync.service')).toBe('disabled');
    expect(checkPassword(machine, 'hacluster', 'centos')).toBe(true);
    expect(credentialsFor(machine, 'rouser')?.groups).toHaveLength(2);
    expect(readFileIfThere(machine, '/lib/systemd/system/pcsd.service')).toContain('/etc/default/pcsd');
  });
});
